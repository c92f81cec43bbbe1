package dev.mainstay.operator.backup.restore;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.testing.LabPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Both manifests as people write and save them, read by the real kubectl. */
@EnabledOnOs(OS.LINUX)
@Execution(ExecutionMode.CONCURRENT)
class ManifestFormsTest {
  private static final List<String> PODS = List.of("etcd", "kube-apiserver");

  private List<MockNode> nodes;
  private MockNode mock;

  @BeforeEach
  void install(@TempDir Path folder) throws Exception {
    nodes = MockNode.three(folder);
    mock = nodes.get(1);
    mock.node().useRealKubectl();
    mock.giveData("original", 5);
  }

  static Stream<Named<UnaryOperator<String>>> forms() {
    return Stream.of(
        form(
            "name before hostPath and mountPath",
            all("- (hostPath:\n.*\n.*)\n +(name: .*)", "- $2\n    $1"),
            all("- (mountPath: .*)\n +(name: .*)", "- $2\n      $1")),
        form("comments after values", all("(?m)(path: .*|- --.*)$", "$1 # was: --name=old")),
        form("spaces after values, and CRLF", all("\n", "  \r\n")),
        form(
            "quotes, an old path below, a BOM and document markers",
            all("(?m)( +)path: (.*)$", "$1path: \"$2\"\n$1# path: /old"),
            all("(?m)- (--.*)$", "- '$1'"),
            text -> "\uFEFF# edited\n---\n" + text + "---\n# the end\n"),
        form(
            "flags in args, with the value apart",
            all("(?m)^( +)- (etcd|kube-apiserver)$", "$0\n$1args:"),
            all("(?m)^( +- )(--[a-z-]+)=(.*)$", "$1$2\n$1\"$3\"")),
        form(
            "a sidecar first, other names, anchors and slashes",
            all("  containers:\n", "$0  - {name: proxy, args: [--name=proxy, --data-dir=/]}\n"),
            all("name: etcd-data(?=\n +- mountPath)", "name: &volume state"),
            all("name: etcd-data", "name: *volume"),
            all("(?m)(path: .*|mountPath: .*)$", "$1/")),
        form(
            "a subPath, and the members in a variable",
            all("(?m)(path: .*)/data$", "$1"),
            all("(?m)^( +)- mountPath: /var.*$", "$0\n$1  subPath: data"),
            all(
                "(?s)    - --initial-cluster=(\\S+)\n(.*)    image:",
                "$2    env: [{name: ETCD_INITIAL_CLUSTER, value: '$1'}]\n    image:")),
        form("JSON", ManifestFormsTest::json),
        form(
            "flow style",
            text -> "---\n" + json(text).replaceAll("\"(\\w+)\":", "$1:").replaceAll("\\s+", " ")));
  }

  @ParameterizedTest
  @MethodSource("forms")
  void restoreAndRejoinUseWhatTheKubeletReads(UnaryOperator<String> form) throws Exception {
    // Given
    for (var pod : PODS) {
      String before = Files.readString(mock.node().manifest(pod));
      assertThat(pod.equals("etcd") ? form.apply(before) : "").isNotEqualTo(before);
      Files.writeString(mock.node().manifest(pod), form.apply(before));
    }
    String written = Files.readString(mock.node().manifest("etcd"));
    nodes.getFirst().load("b76dcc32/now");
    Files.writeString(nodes.getFirst().node().data().resolve("member/voters"), "1\n");
    Files.writeString(nodes.getFirst().node().data().resolve("member/id"), "7\n");

    // When
    String output = mock.run("rejoin cp-1").succeeded();

    // Then
    assertThat(output).contains("cp-2 is a voter again").doesNotContain("Restarting the kubelet");
    assertThat(mock.states().values()).containsExactly("backed up", "original");
    assertThat(json(Files.readString(mock.node().manifest("etcd"))))
        .containsOnlyOnce("--initial-cluster=")
        .containsOnlyOnce("127.0.77.1:")
        .contains(
            "\"--initial-cluster=cp-1=https://127.0.77.1:12380,cp-2=https://127.0.77.2:12380\"")
        .contains("\"--initial-cluster-state=existing\"", "--key-file")
        .doesNotContain("127.0.77.3");
    assertThat(Path.of(output.replaceAll("(?s).*The former file is (\\S+)\\.\n.*", "$1")))
        .hasContent(written);
  }

  @Test
  void backupIsRestoredIntoTheVolumeOfTheData() throws Exception {
    // Given
    edit(forms().findFirst().orElseThrow().getPayload());
    var api = mock.node().manifest("kube-apiserver");
    Files.writeString(api, Files.readString(api), UTF_16);
    nodes.get(0).set("off");
    nodes.get(2).set("off");

    // When
    mock.run("now --yes " + Cluster.BACKUP).succeeded();

    // Then
    assertThat(mock.current()).isEqualTo("backed up");
    assertThat(mock.node().kubernetes().resolve("pki/etcd/member")).doesNotExist();
  }

  @ParameterizedTest(name = "{2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          (?m)^spec:          | '\tspec:'                              | cannot read
          \\z                 | '---\n{kind: Pod, apiVersion: v1}\n'   | exactly one object
          --name=cp-2         | --name=\\$(NODE)                       | the variable $(NODE)
          --name=cp-2         | '$0\n    - --config-file=/etcd.yml'    | sets --config-file
          (?m)^    image:     | '    env: [{name: ETCD_WAL_DIR}]\n$0'  | sets --wal-dir
          --data-dir=.*       | --data-dir=/tmp                        | not inside a hostPath volume
          mountPath: .*/pki   | mountPath: /var/lib/etcd-in-container/member/wal | mounted inside
          """)
  void whatCannotBeRestoredIsRefusedBeforeAnythingStops(String old, String now, String cause)
      throws Exception {
    // Given
    edit(all(old, now));

    // When, then
    assertThat(mock.run("stop").refused()).contains(cause);
    assertThat(mock.runs()).isTrue();
  }

  @Test
  void copyInAnotherFormIsFound() throws Exception {
    // Given
    var copy = mock.node().manifest("old");
    Files.writeString(
        copy, "{\"apiVersion\": \"v1\", \"kind\": \"Pod\", \"metadata\": {\"name\": \"etcd\"}}");

    // When, then
    assertThat(mock.run("stop").refused()).contains("again from " + copy);
  }

  private void edit(UnaryOperator<String> change) throws IOException {
    var etcd = mock.node().manifest("etcd");
    Files.writeString(etcd, change.apply(Files.readString(etcd)));
  }

  @SafeVarargs
  private static Named<UnaryOperator<String>> form(String name, UnaryOperator<String>... changes) {
    UnaryOperator<String> form = text -> text;
    for (var change : changes) {
      var earlier = form;
      form = text -> change.apply(earlier.apply(text));
    }
    return Named.of(name, form);
  }

  private static UnaryOperator<String> all(String pattern, String replacement) {
    return text -> text.replaceAll(pattern, replacement);
  }

  private static String json(String yaml) {
    var kubectl = new ProcessBuilder(LabPrograms.path("kubectl").toString());
    kubectl.command().addAll(List.of("patch", "--local", "-f-", "--type=json", "-p[]", "-ojson"));
    kubectl.environment().put("KUBECONFIG", "/dev/null");
    try {
      return Result.of(kubectl, yaml).succeeded();
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
