package dev.mainstay.operator.pool.cluster;

import dev.mainstay.operator.kube.OnChange;
import dev.mainstay.operator.status.RootCause;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Informers that never keep the rest of the operator from working. */
public final class Informers {
  private static final Logger LOG = LoggerFactory.getLogger(Informers.class);
  private static final long NO_RESYNC = 0;

  /**
   * Objects in one page of a list of tenants' objects. The client has the text of a page in the
   * heap twice, and the 1.5 MiB that etcd stores of an object can be 9 MiB of JSON.
   */
  static final long PAGE = 3;

  private Informers() {}

  /** Returns at once. The informer tries again for as long as its CRD or a right is missing. */
  public static <T> SharedIndexInformer<T> started(Informable<T> kind, Runnable onChange) {
    SharedIndexInformer<T> informer = retrying(kind, onChange, "no address pool is served");
    var _ = informer.start().thenRun(onChange);
    return informer;
  }

  /** The same, but not started. {@code consequence}: of a list that fails, for the log. */
  static <T> SharedIndexInformer<T> retrying(
      Informable<T> kind, Runnable onChange, String consequence) {
    SharedIndexInformer<T> informer = kind.runnableInformer(NO_RESYNC);
    informer.exceptionHandler(
        (_, error) -> {
          LOG.atWarn()
              .addKeyValue("kind", HasMetadata.getKind(informer.getApiTypeClass()))
              .addKeyValue("error", RootCause.of(error))
              .log("{} until this kind can be listed", consequence);
          return true;
        });
    informer.addEventHandler(OnChange.calling(onChange));
    return informer;
  }
}
