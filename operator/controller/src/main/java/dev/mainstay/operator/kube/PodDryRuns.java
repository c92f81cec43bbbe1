package dev.mainstay.operator.kube;

import dev.mainstay.operator.status.Reason;
import dev.mainstay.operator.status.RootCause;
import dev.mainstay.operator.status.Verdict;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Asks the API server whether it would admit a DaemonSet's next pod, before a rollout deletes one.
 * The request runs in the background, because a slow webhook would let the caller's facts grow old.
 */
public final class PodDryRuns {
  private static final Duration WAIT = Duration.ofMillis(500);

  /** Longer than the API server waits for webhooks. */
  private static final Duration TIMEOUT = Duration.ofSeconds(40);

  private static final Duration ASK_AGAIN = Duration.ofSeconds(10);

  /** An older answer may be from an earlier rollout. */
  private static final Duration FORGET = Duration.ofMinutes(2);

  private final KubernetesClient client;
  private final LongSupplier nanos;
  private final Reason waiting;
  private final Reason refused;
  private final Map<Pod, Run> runs = new ConcurrentHashMap<>();

  /** {@code meanwhile}: holds until the answer, so that a refusal stays on the resource. */
  private record Run(long at, CompletableFuture<Verdict> answer, Verdict meanwhile) {}

  /** {@code waiting} and {@code refused}: the reasons of a Hold and of a Reject. */
  public PodDryRuns(KubernetesClient client, LongSupplier nanos, Reason waiting, Reason refused) {
    this.client = client;
    this.nanos = nanos;
    this.waiting = waiting;
    this.refused = refused;
  }

  /** Each Allow has its own dry run. A message continues a sentence that names the resource. */
  public Verdict mayReplacePodOf(DaemonSet set) {
    long now = nanos.getAsLong();
    runs.values().removeIf(old -> now - old.at() > FORGET.toNanos());
    Pod pod = pod(set);
    Run run = runs.computeIfAbsent(pod, _ -> new Run(now, send(set), unanswered(set, "")));
    Verdict verdict = await(run);
    if (verdict instanceof Verdict.Allow) {
      runs.remove(pod);
    } else if (now - run.at() >= ASK_AGAIN.toNanos()
        && run.answer().isDone()
        && verdict.equals(run.answer().join())) {
      runs.put(pod, new Run(now, send(set), verdict));
    }
    return verdict;
  }

  private static Verdict await(Run run) {
    return run.answer()
        .copy()
        .completeOnTimeout(run.meanwhile(), WAIT.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  private CompletableFuture<Verdict> send(DaemonSet set) {
    String path =
        "api/v1/namespaces/%s/pods?dryRun=All".formatted(set.getMetadata().getNamespace());
    var request =
        client
            .getHttpClient()
            .newHttpRequestBuilder()
            .uri(client.getMasterUrl() + path)
            .timeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
            .post("application/json", client.getKubernetesSerialization().asJson(pod(set)))
            .build();
    return client
        .getHttpClient()
        .sendAsync(request, String.class)
        .thenApply(
            answer ->
                answer.isSuccessful()
                    ? new Verdict.Allow()
                    : judge(set, answer.code(), answer.body()))
        .exceptionally(error -> unanswered(set, " (" + RootCause.of(error) + ")"));
  }

  private Verdict judge(DaemonSet set, int code, String body) {
    String message =
        String.valueOf(
            client.getKubernetesSerialization().unmarshal(body, Status.class).getMessage());
    boolean temporary = code >= 500 || code == 401 || code == 409 || code == 429;
    if (temporary && !message.contains("webhook")) {
      return unanswered(set, " (status " + code + ")");
    }
    if (!PodRefusal.outlastsDeletion(message)) {
      return new Verdict.Allow();
    }
    return new Verdict.Reject(
        refused,
        "the rollout deletes no pod, because the API server would refuse a new one of DaemonSet %s: %s"
            .formatted(
                set.getMetadata().getName(),
                PodRefusal.explained(message, set.getMetadata().getNamespace())));
  }

  private Verdict unanswered(DaemonSet set, String cause) {
    return new Verdict.Hold(
        waiting,
        ("the rollout waits for the dry run of a pod of DaemonSet %s%s. If this persists,"
                + " check the admission webhooks.")
            .formatted(set.getMetadata().getName(), cause));
  }

  /**
   * It has an owner, because some policies refuse other pods. A planned DaemonSet has no UID yet.
   */
  private static Pod pod(DaemonSet set) {
    String name = set.getMetadata().getName();
    return new PodBuilder()
        .withNewMetadataLike(set.getSpec().getTemplate().getMetadata())
        .withGenerateName(name + "-")
        .addNewOwnerReference()
        .withApiVersion(set.getApiVersion())
        .withKind(set.getKind())
        .withName(name)
        .withUid(Objects.requireNonNullElse(set.getMetadata().getUid(), "planned"))
        .withController(true)
        .endOwnerReference()
        .endMetadata()
        .withSpec(set.getSpec().getTemplate().getSpec())
        .build();
  }
}
