package dev.mainstay.e2e.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.lab.ExecResult;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PreflightTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          lab   | true
          test  | true
          lab   | ID=0; without docker
          lab   | ID=0 ERROR=down; without apt-get; fake dockerd false
          lab   | MIB=6900 FREE_GIB=14 VERSION=20.10.24 PLATFORM=linux/amd64
          lab   | cgroup tmpfs; inotify instances 128
          lab   | has_image mainstay/lab-node:dev amd64; FREE_GIB=4
          lab   | NETWORKS=172.30.0.0/24 ROUTE="172.30.0.0/24 dev br-1"
          test  | ID=0 ERROR=down ROUTE="172.30.0.0/24 dev br-0123456789ab linkdown"
          lab   | ROUTE="128.0.0.0/1 via 10.8.0.1 dev tun0"
          lab   | ROUTE="172.30.0.0/24 dev tun0" MAINSTAY_SUBNET=172.29.0.0/24
          lab   | DOCKER_HOST=tcp://127.0.0.1:2375
          verify| without docker; echo >e2e/lab/jdk.sh; for p in curl flock git openssl; do fake $p :; done
          image | macos; PLATFORM=linux/amd64
          image | ENGINE=name=rootless MIB=1950 FREE_GIB=4; inotify instances 1
          """)
  void workingMachinePassesSilently(String purpose, String machine) throws Exception {
    assertThat(preflight(purpose, machine)).isEqualTo(new ExecResult(0, "", ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          lab   | macos                                   | needs Linux       | in a Linux machine
          image | macos; without docker                   | not installed     | Docker Desktop
          image | macos; ERROR=down                       | No Docker engine  | open -a Docker
          test  | echo true >e2e/lab/jdk.sh               | openssl is        | apt-get install openssl
          verify| echo true >e2e/lab/jdk.sh               | git is missing    | apt-get install git
          verify| without docker                          | not installed     | apt-get install docker.io
          image | without find                            | find is missing   | apt-get install findutils
          image | without docker                          | not installed     | apt-get install docker.io
          image | ID=0; without docker apt-get            | not installed     | engine/install
          image | ERROR="permission denied"               | may not use       | usermod -aG docker ann
          image | ERROR=down; fake systemctl true         | does not run      | systemctl start docker
          image | ID=0 ERROR=hangs STATUS=124             | no answer         | systemctl restart docker
          image | ID=0 ERROR=down DOCKER_HOST=unix:///a   | unix:///a         | unset DOCKER_HOST
          image | VERSION=19.03.1                         | 20.10 or newer    | engine/install
          image | PLATFORM=x86                            | x86               | PLATFORM=linux/amd64
          lab   | PLATFORM=linux/arm64                    | architecture      | unset PLATFORM
          lab   | has_image debian:trixie-slim arm64      | is for arm64      | pull --platform linux/amd64
          lab   | ENGINE=name=rootless                    | rootless          | context use default
          lab   | ENGINE=name=userns                      | userns-remap      | daemon.json
          lab   | ENGINE="Docker Desktop"                 | Docker Desktop    | context use default
          lab   | ADDRESS=ssh://far.invalid               | remote engine     | context use default
          lab   | MIB=5900                                | needs 8 GiB       | more memory
          lab   | FREE_GIB=4                              | 4096 MiB free     | docker system prune
          lab   | inotify instances 128                   | is 128            | max_user_instances=1024
          lab   | inotify watches 1000                    | is 1000           | max_user_watches=524288
          lab   | NETWORKS=172.30.0.0/16                  | all 16 subnets    | SUBNET=172.29.0.0/24
          lab   | ROUTE="172.30.0.128/25 dev tun0"        | dev tun0          | SUBNET=172.29.0.0/24
          lab   | ROUTE="172.16.0.0/12 dev wg0 table 52"  | dev wg0           | SUBNET=10.213.0.0/24
          lab   | ROUTE="default via 172.30.0.1 dev eth1" | dev eth1          | SUBNET=172.29.0.0/24
          lab   | ROUTE="local 172.30.0.7 dev eth1"       | dev eth1          | SUBNET=172.29.0.0/24
          lab   | MAINSTAY_SUBNET=10.0.300.0/24           | no IPv4 /24       | SUBNET=172.29.0.0/24
          """)
  void problemIsNamedWithRemedy(String purpose, String machine, String problem, String remedy)
      throws Exception {
    ExecResult result = preflight(purpose, machine);

    assertThat(result.stderr()).containsSubsequence(problem, "\n", remedy);
    assertThat(result.exitCode()).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          lab   | ROUTE="172.16.0.0/12 dev tun0" | MAINSTAY_SUBNET=10.213.0.0/24
          lab   | without ip                     | not compared
          image | without df                     | free space
          image | ADDRESS=ssh://far.invalid      | JAVA_HOME
          """)
  void doubtIsOnlyWarning(String purpose, String machine, String warning) throws Exception {
    ExecResult result = preflight(purpose, machine);

    assertThat(result.stderr()).containsSubsequence("WARNING", warning);
    assertThat(result.exitCode()).isZero();
  }

  @Test
  void allProblemsAreNamedAtOnce() throws Exception {
    String machine =
        """
        without docker tar; inotify instances 128; FREE_GIB=2 ROUTE="172.30.0.0/24 dev tun0"
        echo "MemTotal: 4000000 kB" >~/proc/meminfo
        """;

    assertThat(preflight("lab", machine).stderr())
        .contains("tar is missing", "not installed", "memory", "disk", "inotify", "tun0");
  }

  private ExecResult preflight(String purpose, String machine) throws Exception {
    return FakeHost.run(folder, machine + "\nbash e2e/lab/preflight.sh " + purpose);
  }
}
