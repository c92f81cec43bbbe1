package dev.mainstay.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.Capability;
import dev.mainstay.e2e.Manual;
import dev.mainstay.e2e.lab.Images;
import dev.mainstay.e2e.lab.RequiresDocker;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testcontainers.containers.GenericContainer;

/**
 * Step 1 of {@code docs/migrate.md#from-one-api-server-or-a-dns-name} with the real kubeadm, on a
 * machine whose default route is on another network than its API server. A file stands for the
 * ConfigMap.
 */
@RequiresDocker
@Tag("whole")
class CertificateStepIT {
  private static final String MACHINE =
      """
      for network in 192.0.2 198.51.100; do
        ip link add "n$network" up type bridge
        ip address add "$network.11/24" dev "n$network"
      done
      ip route add default via 198.51.100.1
      cat >/stored <<EOF
      apiServer: {}
      apiVersion: kubeadm.k8s.io/v1beta4
      certificatesDir: /etc/kubernetes/pki
      kind: ClusterConfiguration
      kubernetesVersion: $(kubeadm version -o short)
      EOF
      own="--apiserver-advertise-address=192.0.2.11 --kubernetes-version=$(kubeadm version -o short)"
      kubeadm init phase certs ca --config /stored
      kubeadm init phase certs apiserver $own --apiserver-cert-extra-sans='*.old.example.com,2001:db8::1'
      kubeadm init phase control-plane apiserver $own
      """;

  /** {@code $LOST} is a name that kubeadm does not get. */
  private static final String WITHOUT_API =
      """
      kubectl() { cat /stored; }
      kubeadm() {
        if [ "$3" = upload-config ]; then sed '/^---/,$d' "$6" >/stored; return; fi
        [ -z "${LOST:-}" ] || sed -i "/$LOST/d" "$6"
        command kubeadm "$@"
      }
      """;

  private static final String FILES = "cat /stored /etc/kubernetes/pki/apiserver.*";

  private final GenericContainer<?> machine = new GenericContainer<>(Images.NODE);

  @BeforeEach
  void start() throws Exception {
    machine
        .withNetworkMode("none")
        .withCreateContainerCmdModifier(
            create ->
                Objects.requireNonNull(create.withEntrypoint("sleep", "600").getHostConfig())
                    .withCapAdd(Capability.NET_ADMIN))
        .start();
    var _ = run("set -e\n" + MACHINE, 0);
  }

  @AfterEach
  void stop() {
    machine.stop();
  }

  @Test
  void newCertificateHasEveryOldNameAlsoAfterASecondRun() throws Exception {
    // Given
    List<String> old = names();

    // When
    var _ = run(step() + step(), 0);

    // Then
    assertThat(names())
        .containsAll(old)
        .contains("IP Address:192.0.2.11", "IP Address:172.30.0.100", "DNS:cp.example.com")
        .doesNotContain("IP Address:198.51.100.11");
    assertThat(run("cat /stored", 0))
        .containsOnlyOnce("172.30.0.100")
        .contains("certificatesDir: /etc/kubernetes/pki\n")
        .doesNotContain("192.0.2.11");
    assertThat(run("openssl pkey -pubout -in /etc/kubernetes/pki/apiserver.key", 0))
        .isEqualTo(run("openssl x509 -noout -pubkey -in /etc/kubernetes/pki/apiserver.crt", 0));
  }

  @ParameterizedTest
  @CsvSource({"LOST=old.example.com, lacks these names", "rm /etc/kubernetes/pki/ca.key, error"})
  void failureChangesNothing(String fault, String message) throws Exception {
    // Given
    String before = run(FILES, 0);

    // When
    String output = run("exec 2>&1; " + fault + "\n" + step(), 1);

    // Then
    assertThat(output).contains(message);
    assertThat(run(FILES, 0)).isEqualTo(before);
  }

  private static String step() {
    return WITHOUT_API + Manual.block("Add the address to the certificate").text();
  }

  private List<String> names() throws Exception {
    String show = "openssl x509 -noout -ext subjectAltName -in /etc/kubernetes/pki/apiserver.crt";
    return List.of(run(show + " | tail -n 1", 0).strip().split(", ", -1));
  }

  /** Like an administrator's shell, it goes on after an error. */
  private String run(String commands, int status) throws Exception {
    var result = machine.execInContainer("bash", "-c", commands);
    assertThat(result.getExitCode()).as(result.getStderr()).isEqualTo(status);
    return result.getStdout();
  }
}
