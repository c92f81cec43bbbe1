package dev.mainstay.operator.token;

import dev.mainstay.operator.kube.ApiError;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.ServerSideApply;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.RootCause;
import dev.mainstay.operator.token.StatusToken.Phase;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Secret with the status token. The leader creates it, and replaces the token from time to
 * time. The names of the Secrets are fixed, so that the operator needs permission for these only.
 */
public final class TokenSecret {
  public static final String NAME = "mainstay-status-token";

  /**
   * The Secret that the agents mount. A kubelet may read all keys of a Secret that one of its pods
   * names, so this one has only digests. It is no ConfigMap, because agents prove themselves to
   * each other with a digest.
   */
  public static final String DIGESTS = "mainstay-status-digests";

  /** The key with the digests. */
  public static final String ACCEPTED_KEY = "accepted";

  private static final String TOKEN_KEY = "token";
  private static final String OTHER_KEY = "other";
  private static final String PHASE = "mainstay.dev/token-phase";
  private static final String SINCE = "mainstay.dev/token-since";

  /**
   * The form in which the operator creates tokens. Other text might not be valid in an HTTP header.
   */
  private static final Pattern FORM = Pattern.compile("[0-9a-f]{64}");

  /** The statuses of RBAC, of a quota, and of admission policies and webhooks. */
  private static final Set<Integer> REFUSALS = Set.of(400, 403, 422);

  private static final Logger LOG = LoggerFactory.getLogger(TokenSecret.class);

  private final KubernetesClient client;
  private final String namespace;
  private final Clock clock;
  private final SecureRandom random = new SecureRandom();
  private volatile Optional<String> refusal = Optional.empty();
  private volatile boolean failed;

  public TokenSecret(KubernetesClient client, String namespace, Clock clock) {
    this.client = client;
    this.namespace = namespace;
    this.clock = clock;
  }

  /**
   * Reads both Secrets and writes them if necessary. A failure is not thrown, because the virtual
   * IPs do not depend on the token.
   */
  public void keep() {
    failed = false;
    try {
      Optional<StatusToken> known = read(stored(NAME));
      // First: the token must not change while the nodes cannot be told.
      known.ifPresent(this::publishDigests);
      Optional<StatusToken> next =
          known.isPresent()
              ? known.get().next(clock.instant(), fresh())
              : Optional.of(new StatusToken(fresh(), null, Phase.STEADY, clock.instant()));
      if (next.isEmpty()) {
        return;
      }
      ServerSideApply.apply(client, of(namespace, next.get()));
      LOG.atInfo().addKeyValue("name", NAME).log("status token is now {}", next.get().phase());
      publishDigests(next.get());
    } catch (KubernetesClientException e) {
      failed = true;
      LOG.atWarn()
          .addKeyValue("name", NAME)
          .addKeyValue("error", RootCause.of(e))
          .log("cannot reconcile the status token; retrying in {} s", pause().toSeconds());
    }
  }

  /** The time until {@link #keep} is due again. */
  public Duration pause() {
    return Duration.ofSeconds(failed ? 10 : 60);
  }

  /** Cause and remedy while the API server refuses the digests. No pod may be replaced then. */
  public Optional<String> refusal() {
    return refusal;
  }

  private void publishDigests(StatusToken token) {
    String accepted = accepted(token);
    try {
      Secret stored = stored(DIGESTS);
      if (stored == null || !accepted.equals(stored.getData().get(ACCEPTED_KEY))) {
        ServerSideApply.apply(
            client, secret(namespace, DIGESTS).addToData(ACCEPTED_KEY, accepted).build());
      }
      refusal = Optional.empty();
    } catch (KubernetesClientException e) {
      if (REFUSALS.contains(e.getCode())) {
        refusal = Optional.of(explain(e));
      }
      throw e;
    }
  }

  private String explain(KubernetesClientException e) {
    return ("the operator cannot write Secret %s/%s, without which new agents refuse it, so it"
            + " replaces no pod. Give its ServiceAccount the verbs get and patch on that Secret, as the"
            + " chart's Role does, or exempt the Secret from a quota or policy. The API server says: %s.")
        .formatted(namespace, DIGESTS, Excerpt.cut(ApiError.message(e), 500, "..."));
  }

  private @Nullable Secret stored(String name) {
    return client.secrets().inNamespace(namespace).withName(name).get();
  }

  /** 256 random bits as hexadecimal text. */
  private String fresh() {
    byte[] bytes = new byte[32];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  public static Secret of(String namespace, StatusToken token) {
    Map<String, String> data = new TreeMap<>();
    data.put(TOKEN_KEY, encoded(token.token()));
    if (token.other() != null) {
      data.put(OTHER_KEY, encoded(token.other()));
    }
    return secret(namespace, NAME)
        .editMetadata()
        .addToAnnotations(PHASE, token.phase().name())
        .addToAnnotations(SINCE, token.since().toString())
        .endMetadata()
        .withData(data)
        .build();
  }

  private static SecretBuilder secret(String namespace, String name) {
    return new SecretBuilder()
        .withNewMetadata()
        .withName(name)
        .withNamespace(namespace)
        .withLabels(Map.of(Labels.NAME, Labels.MAINSTAY, Labels.MANAGED_BY, Labels.MAINSTAY))
        .endMetadata()
        .withType("Opaque");
  }

  /** All digests are in one line, because the agent reads them with one {@code read}. */
  private static String accepted(StatusToken token) {
    return encoded(String.join(" ", token.digests()) + "\n");
  }

  /** Returns empty if the Secret is missing or damaged. The caller then creates a new token. */
  public static Optional<StatusToken> read(@Nullable Secret secret) {
    if (secret == null
        || secret.getData() == null
        || secret.getMetadata().getAnnotations() == null) {
      return Optional.empty();
    }
    Map<String, String> notes = secret.getMetadata().getAnnotations();
    try {
      String token = decoded(secret.getData().get(TOKEN_KEY));
      String other = decoded(secret.getData().get(OTHER_KEY));
      if (token == null
          || !FORM.matcher(token).matches()
          || (other != null && !FORM.matcher(other).matches())) {
        return Optional.empty();
      }
      return Optional.of(
          new StatusToken(
              token,
              other,
              Phase.valueOf(notes.getOrDefault(PHASE, "")),
              Instant.parse(notes.getOrDefault(SINCE, ""))));
    } catch (IllegalArgumentException | DateTimeException e) {
      return Optional.empty();
    }
  }

  private static String encoded(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  private static @Nullable String decoded(@Nullable String base64) {
    return base64 == null
        ? null
        : new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
  }
}
