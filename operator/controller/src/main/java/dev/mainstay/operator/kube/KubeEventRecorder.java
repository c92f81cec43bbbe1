package dev.mainstay.operator.kube;

import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.Reason;
import dev.mainstay.operator.status.RootCause;
import dev.mainstay.operator.status.Timestamps;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes core/v1 Events into the namespace of their object. For a cluster-scoped one, kubectl looks
 * in {@code default}.
 *
 * @param reporter name of this pod.
 */
public record KubeEventRecorder(KubernetesClient client, String reporter, Clock clock)
    implements EventRecorder {
  private static final Logger LOG = LoggerFactory.getLogger(KubeEventRecorder.class);
  private static final String NAMESPACE = "default";
  private static final int MAX_MESSAGE = 1024;

  @Override
  public void normal(HasMetadata on, Reason reason, String message) {
    write("Normal", on, reason, message);
  }

  @Override
  public void warning(HasMetadata on, Reason reason, String message) {
    write("Warning", on, reason, message);
  }

  private void write(String type, HasMetadata on, Reason reason, String message) {
    String now = Timestamps.format(clock.instant());
    String cut = Excerpt.cut(message, MAX_MESSAGE);
    LOG.atInfo()
        .addKeyValue("kind", on.getKind())
        .addKeyValue("name", on.getMetadata().getName())
        .addKeyValue("reason", reason.text())
        .log(cut);
    String own = on.getMetadata().getNamespace();
    String namespace = own == null ? NAMESPACE : own;
    var event =
        new EventBuilder()
            .withNewMetadata()
            .withGenerateName(on.getMetadata().getName() + ".")
            .withNamespace(namespace)
            .endMetadata()
            .withType(type)
            .withReason(reason.text())
            .withMessage(cut)
            .withFirstTimestamp(now)
            .withLastTimestamp(now)
            .withCount(1)
            .withReportingComponent("mainstay")
            .withReportingInstance(reporter)
            .withNewSource()
            .withComponent("mainstay")
            .endSource()
            .withNewInvolvedObject()
            .withApiVersion(on.getApiVersion())
            .withKind(on.getKind())
            .withName(on.getMetadata().getName())
            .withNamespace(own)
            .withUid(on.getMetadata().getUid())
            .endInvolvedObject()
            .build();
    try {
      client.v1().events().inNamespace(namespace).resource(event).create();
    } catch (KubernetesClientException e) {
      LOG.atWarn().addKeyValue("error", RootCause.of(e)).log("event not written");
    }
  }
}
