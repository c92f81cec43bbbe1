package dev.mainstay.e2e.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.mainstay.e2e.lab.ExecResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code download.sh} against a local server. A program prints where it is from. */
class DownloadTest {
  private static final String HOST =
      """
      ln -s $(command -pv curl) $(command -pv install) ~/bin/
      fake uname 'echo "${MACHINE:-x86_64}"'
      # archive URL CHECKSUMS PATH...
      archive() (
        mkdir -p ~/www/${1%/*} && cd ~/www/${1%/*}
        for path in "${@:3}"; do mkdir -p $(dirname $path); echo 'echo release' >$path; done
        tar -czf ${1##*/} "${@:3}"
        shasum -a 256 $3 ${1##*/} >$2
      )
      helm=get.helm.sh/helm-v1.2.3-linux-amd64.tar.gz
      archive $helm ${helm#*/}.sha256sum linux-amd64/helm
      download() { bash e2e/lab/download.sh $1 1.2.3 ~/got; }
      """;

  @TempDir private Path folder;
  private HttpServer server;

  @BeforeEach
  void startServer() {
    var address = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);
    server = SimpleFileServer.createFileServer(address, folder, SimpleFileServer.OutputLevel.NONE);
    server.start();
  }

  @AfterEach
  void stopServer() {
    server.stop(0);
  }

  @ParameterizedTest
  @CsvSource({"x86_64, amd64", "aarch64, arm64"})
  void kubernetesComesAsSingleFilesForThisMachine(String machine, String arch) throws Exception {
    // When
    ExecResult result =
        run(
            """
            MACHINE=%s release=~/www/dl.k8s.io/release/v1.2.3/bin/linux/%s
            mkdir -p $release
            for name in kube{adm,ctl,let,-apiserver,-controller-manager,-proxy,-scheduler}; do
              echo "echo $name" | tee $release/$name | shasum -a 256 | head -c 64 >$release/$name.sha256
            done
            download kubernetes
            for program in ~/got/{node,pods}/*; do $program; done | xargs bash -c 'echo "$@"' -
            """
                .formatted(machine, arch));

    // Then
    assertThat(result.orThrow("download"))
        .isEqualTo(
            "kubeadm kubectl kubelet kube-apiserver kube-controller-manager kube-proxy"
                + " kube-scheduler");
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      delimiter = '|',
      textBlock =
          """
          name       | project                   | file                                 | checksums                               | content
          etcd       | etcd-io/etcd              | etcd-v1.2.3-linux-amd64.tar.gz       | SHA256SUMS                              | a/etcd a/etcdctl a/etcdutl
          crictl     | kubernetes-sigs/cri-tools | crictl-v1.2.3-linux-amd64.tar.gz     | crictl-v1.2.3-linux-amd64.tar.gz.sha256 | crictl
          actionlint | rhysd/actionlint          | actionlint_1.2.3_linux_amd64.tar.gz  | actionlint_1.2.3_checksums.txt          | actionlint
          versitygw  | versity/versitygw         | versitygw_v1.2.3_Linux_x86_64.tar.gz | checksums.txt                           | a/versitygw
          """)
  void programComesOutOfItsArchive(
      String name, String project, String file, String checksums, String content) throws Exception {
    // When
    ExecResult result =
        run(
            "archive github.com/%s/releases/download/v1.2.3/%s %s %s; download %s; ~/got/%s"
                .formatted(project, file, checksums, content, name, name));

    // Then
    assertThat(result.orThrow("download")).isEqualTo("release");
  }

  @ParameterizedTest
  @CsvSource({"kubernetes-helm==1.2.3, conda", "kubernetes-helm==1.2.4, release"})
  void condaForgeComesFirstIfItHasTheVersion(String offered, String source) throws Exception {
    // When
    ExecResult result =
        run(
            """
            fake micromamba 'until [ $1 = --prefix ]; do shift; done
              [ $3 = %s ] && mkdir -p $2/bin && echo "echo conda" >$2/bin/helm'
            download helm; ~/got/helm
            """
                .formatted(offered));

    // Then
    assertThat(result.orThrow("download")).isEqualTo(source);
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      delimiter = '|',
      textBlock =
          """
          fault                                      | message
          echo >>~/www/$helm                         | does not have the SHA-256
          : >~/www/$helm.sha256sum                   | does not have the SHA-256
          rm ~/www/$helm.sha256sum                   | error: 404
          rm ~/www/$helm                             | error: 404
          archive $helm ${helm#*/}.sha256sum README  | the download has no helm
          without curl                               | curl: command not found
          """)
  void badDownloadLeavesNothingAndSaysWhy(String fault, String message) throws Exception {
    // When
    ExecResult result = run(fault + "; download helm");

    // Then
    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(result.stderr()).contains(message);
    assertThat(folder).isDirectoryNotContaining("glob:**/got*");
  }

  @Test
  void programThatCannotBeDownloadedIsBuilt() throws Exception {
    // When
    ExecResult result =
        run(
            """
            cp -R "$CHECKOUT"/e2e/lab/{go,go-install} e2e/lab/
            fake docker 'echo "$*" >>$HOME/called'
            bash e2e/lab/images.sh helm4; cat ~/called
            """);

    // Then
    assertThat(result.orThrow("images.sh"))
        .containsPattern("build .*PACKAGE=helm.sh/helm/v4/cmd/helm .* -t mainstay/lab-helm4:dev");
  }

  private ExecResult run(String script) throws IOException, InterruptedException {
    String mirror = "http://127.0.0.1:" + server.getAddress().getPort() + "/www";
    return FakeHost.run(folder, "MAINSTAY_RELEASE_MIRROR=" + mirror + "\n" + HOST + script);
  }
}
