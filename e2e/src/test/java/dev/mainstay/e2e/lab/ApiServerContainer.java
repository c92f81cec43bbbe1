package dev.mainstay.e2e.lab;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.Base64;
import java.util.UUID;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;

/** The lab's kube-apiserver and etcd in one container, without a node or a controller. */
public final class ApiServerContainer extends GenericContainer<ApiServerContainer> {
  private static final int PORT = 6443;
  private static final String START =
      """
      cd /tmp
      echo "$TOKEN,admin,admin,system:masters" >tokens.csv
      printf '%s\\n' '-----BEGIN PRIVATE KEY-----' "$KEY" '-----END PRIVATE KEY-----' >accounts.key
      etcd --unsafe-no-fsync --log-level error &
      exec kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir . \
        --token-auth-file tokens.csv --authorization-mode RBAC --service-cluster-ip-range 10.96.0.0/24 \
        --service-account-key-file accounts.key --service-account-signing-key-file accounts.key \
        --service-account-issuer https://lab.invalid
      """;

  private final String token = UUID.randomUUID().toString();

  public ApiServerContainer() throws GeneralSecurityException {
    super(LabDocker.PODS_IMAGE);
    byte[] key = KeyPairGenerator.getInstance("RSA").generateKeyPair().getPrivate().getEncoded();
    addEnv("KEY", Base64.getEncoder().encodeToString(key));
    addEnv("TOKEN", token);
    addExposedPort(PORT);
    setCommand("sh", "-ec", START);
    setWaitStrategy(
        Wait.forHttps("/readyz").allowInsecure().withStartupTimeout(Duration.ofMinutes(2)));
  }

  /** For an administrator. The server has signed its certificate itself. */
  public Config config() {
    return new ConfigBuilder(Config.empty())
        .withMasterUrl("https://%s:%d".formatted(getHost(), getMappedPort(PORT)))
        .withOauthToken(token)
        .withTrustCerts()
        .build();
  }
}
