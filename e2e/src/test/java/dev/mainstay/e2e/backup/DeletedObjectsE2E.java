package dev.mainstay.e2e.backup;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Guide;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.clients.WriteLoad;
import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Follows {@code docs/deleted-objects.md}. All tests read the same backup. */
@RequiresDocker
@Tag("whole")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DeletedObjectsE2E {
  private static final String NAME = "deleted";
  private static final String RESTORE = "/var/lib/mainstay/etcd/restore";
  private static final String PASSWORD = "password: c3dvcmRmaXNo";
  private static final String FILES =
      "find /run /root /var/lib/mainstay/etcd -maxdepth 1 -name 'mainstay-read*' -o -name '*.unfinished'";
  private static final String PROCESSES = "pgrep -f 'mainstay-[r]ead' || true";

  /** With job control, the command gets a process group and SIGINT, as in a terminal. */
  private static final String WATCH =
      """
      set -m; : >/root/seen
      %s read $NAME -- get namespaces --watch &>/root/seen &
      timeout 120 sh -c 'until grep -q shop /root/seen; do sleep 0.5; done'
      """
          .formatted(RESTORE);

  private KubeadmCluster cluster;
  private Mainstay mainstay;
  private Guide page;
  private Backup backup;

  @BeforeAll
  void backUpAShop() throws IOException {
    SharedCluster.remove();
    cluster = EncryptionAtRest.start(Mainstay.threeNodes(NAME));
    page = new Guide(cluster);
    mainstay = Mainstay.install(cluster);
    mainstay.applySamples();
    mainstay.awaitSettled(3, 1, LONG);
    var backups = new BackupGuide(mainstay);
    backups.awaitIdle();

    onFirst("setsid socat TCP-LISTEN:18443,fork 'SYSTEM:echo >>/root/calls' &>/dev/null &");
    cluster.apply(resource("cluster.yaml").replace("WEBHOOK", first().address() + ":18443"));
    onFirst("kubectl wait --for condition=Established crd/widgets.example.com");
    cluster.apply(resource("shop.yaml"));
    inDatabase("echo 42 >/data/orders");
    onFirst("kubectl patch sa default -n shop -p 'imagePullSecrets: [{name: registry}]'");
    cluster.write(first(), "/root/web.yaml", resource("web.yaml"));
    onFirst(
        """
        kubectl apply --server-side --field-manager=flux -f /root/web.yaml
        kubectl -n web wait deploy --all --for condition=Available --timeout=2m
        kubectl -n web patch sa default -p '{"imagePullSecrets": [{"name": "registry"}], "automountServiceAccountToken": false}'
        kubectl -n web rollout pause deploy/paused
        kubectl -n web set image deploy --all main=absent
        kubectl -n web wait deploy/stuck --for jsonpath={.status.replicas}=2
        """);
    cluster.apply(resource("late.yaml"));
    onFirst("kubectl -n shop wait pvc/late --for jsonpath={.status.phase}=Bound --timeout=2m");
    backup = backups.takeNow();
    onFirst("kubectl patch pv late -p 'spec: {persistentVolumeReclaimPolicy: Retain}'");
  }

  @AfterEach
  void nothingIsLeft() {
    assertThat(run(FILES)).isEmpty();
    assertThat(run(PROCESSES)).isEmpty();
  }

  @AfterAll
  void remove() {
    KubeadmCluster.remove(NAME);
  }

  @Test
  @Order(1)
  void namespaceComesBackWhileClientsWrite() {
    // Given
    run("kubectl delete namespace shop --timeout=3m");
    run("kubectl delete crd/widgets.example.com validatingwebhookconfiguration/witness");
    run("kubectl create configmap later");
    // The live API servers stop calling a few seconds after the deletion.
    onFirst("while rm /root/calls; do called=yes; sleep 6; done; test $called");
    String checksums = "sha256sum /etc/kubernetes/manifests/* /var/lib/mainstay/etcd/$NAME.*";
    String before = run(checksums);

    try (var load =
        WriteLoad.start(
            cluster,
            first(),
            mainstay.virtualIp(),
            Mainstay.PORT,
            Duration.ofSeconds(1),
            Duration.ofSeconds(15))) {
      Instant began = Instant.now();

      // When, then
      assertThat(run(page.block("List this node's backups"))).contains(backup.name());
      assertThat(run(page.block("Read an object"))).startsWith("apiVersion").contains(PASSWORD);
      assertThat(run(page.block("Export a namespace")))
          .contains("Job.batch migrate: it would run again", "Pod db-0", "sh /root/shop/create.sh");
      assertThat(attempt(RESTORE + " read $NAME -- get widgets.v1beta1.example.com -A").stderr())
          .contains("conversion webhook", "network is unreachable");
      assertThat(onFirst("ls /root")).doesNotContain("calls");
      assertThat(run("find /root/shop -perm /077")).isEmpty();
      assertThat(run("kubectl get namespaces")).doesNotContain("shop");

      // When
      run(page.block("Create the objects") + page.block("Delete the files"));

      // Then
      assertThat(inDatabase("cat /data/orders")).isEqualTo("42");
      assertThat(load.sentSince(began).all()).isNotEmpty().allMatch(w -> w.failure().isEmpty());
    }
    assertThat(run("kubectl get -n shop -o yaml secrets,widgets,services,serviceaccounts"))
        .contains(PASSWORD, " token: ", "size: 7", "nodePort: 30054", "name: registry");
    assertThat(run("kubectl get -n shop -o name roles,pods,quota,jobs"))
        .contains("it's $(text)", "pod/alone", "resourcequota/few")
        .doesNotContain("migrate");
    run("kubectl -n shop wait pvc/late --for jsonpath={.status.phase}=Bound --timeout=2m");
    assertThat(run("kubectl -n shop get pvc/late -o jsonpath={.spec.volumeName}"))
        .isEqualTo("late");
    assertThat(run("kubectl get configmaps")).contains("later");
    assertThat(run(checksums)).isEqualTo(before);
  }

  @Test
  @Order(2)
  void workloadsServeAndManifestsApplyAsBefore() throws IOException {
    // Given
    run(
        """
        kubectl delete namespace web --timeout=3m
        kubectl create service clusterip address --clusterip=10.96.0.54 --tcp=53
        kubectl create service nodeport port --node-port=30055 --tcp=53
        """
            + RESTORE
            + " export $NAME web --output-dir /root/web");

    // When
    ExecResult first = attempt("sh /root/web/create.sh");

    // Then
    assertThat(first.exitCode()).isEqualTo(1);
    assertThat(first.stderr()).contains("service_refused.json", "already allocated");
    assertThat(first.stdout()).contains("service_taken.json: 10.96.0.54 is not available");
    run(
        "kubectl -n web wait deploy/paused deploy/stuck --for jsonpath={.status.readyReplicas}=1 --timeout=2m");
    assertThat(run("kubectl -n web get pods -o jsonpath={..imagePullSecrets..name}"))
        .isEqualTo("registry registry registry");
    assertThat(run("kubectl -n web get service chosen")).contains("10.96.0.53");
    run(
        "kubectl -n web rollout undo deploy/stuck; kubectl -n web rollout status deploy/stuck --timeout=2m");

    // When
    String settings =
        resource("web.yaml")
            .lines()
            .filter(line -> line.contains("ConfigMap"))
            .findFirst()
            .orElseThrow();
    run(
        "echo '---\n%s' | kubectl apply --server-side --field-manager=flux -f -"
            .formatted(settings.substring(2).replace("red, obsolete: x", "blue")));
    String second =
        run(
            """
        kubectl delete service port
        kubectl -n web patch sa default -p '{"imagePullSecrets": [{"name": "newer"}], "automountServiceAccountToken": true}'
        sh /root/web/create.sh
        """);

    // Then
    assertThat(second)
        .contains("service/refused created", "configmap_settings.json: already exists");
    assertThat(run("kubectl -n web get configmap settings -o jsonpath={.data}"))
        .isEqualTo("{\"colour\":\"blue\"}");
    assertThat(run("kubectl -n web get sa default -o yaml"))
        .contains("name: newer", "name: registry", "Token: true");
  }

  @Test
  @Order(3)
  void claimOnAnotherVolumeFailsTheScript() {
    // Given
    run(page.block("Export a namespace") + page.block("Create the objects"));
    run(
        """
        kubectl -n shop delete statefulset/db pvc/data-db-0 --timeout=2m
        jq '.spec.volumeName = "empty"' /root/shop/20-persistentvolumeclaim_data-db-0.json | kubectl create -f -
        """);

    // When
    ExecResult result = attempt(page.block("Create the objects"));

    // Then
    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(result.stderr()).contains("bound to another volume than orders");
  }

  @Test
  @Order(4)
  void copyIsHiddenAndFirstToBeKilledAndEndsWithCtrlC() {
    // When
    String seen =
        run(
            WATCH
                + """
                for pid in $(pgrep -f '^(/proc/self/fd/|kube-apiserver ).*mainstay-[r]ead'); do
                  cat /proc/$pid/oom_score_adj
                  nsenter -t $pid -n ip -br link show up | cut -d ' ' -f 1
                done
                kill -INT -$!; wait $! || echo $?
                """);

    // Then
    assertThat(seen.lines()).containsExactly("1000", "lo", "1000", "lo", "130");
  }

  @Test
  @Order(5)
  void runAfterAKilledOneRemovesItsFilesEvenIfItFails() {
    // Given
    run(WATCH + "kill -KILL $!");
    Waiting.until("the copy ends", LONG, Duration.ofSeconds(1), () -> run(PROCESSES).isEmpty());
    assertThat(run(FILES)).isNotEmpty();

    // When
    ExecResult result = attempt("cd /root; " + RESTORE + " export $NAME absent");

    // Then
    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(result.stderr()).contains("has no namespace absent", "Older backups on this node");
  }

  /** The API servers are not restarted: the script and the backup pods read only the file. */
  @Test
  @Order(6)
  void backupKeepsItsKeyUntilThatIsDestroyed() {
    // Given
    run("cp " + EncryptionAtRest.FILE + " /root/old-encryption.yaml");
    String rotated = EncryptionAtRest.CONFIGURATION.replace("lab, secret: M", "new, secret: N");
    cluster.nodes().forEach(node -> cluster.write(node, EncryptionAtRest.FILE, rotated));
    String read = RESTORE + " read $NAME -- get secret db -n shop -o yaml";

    // When, Then
    assertThat(run(read)).contains(PASSWORD);
    assertThat(attempt(RESTORE + " now $NAME --yes").stderr())
        .contains("lacks the aescbc key lab for secrets", "/etc/kubernetes/mainstay-keys/");
    assertThat(
            attempt("grep -rl 'kind: EncryptionConfiguration' /var/lib/mainstay --exclude=restore")
                .stdout())
        .isEmpty();

    // When a pod that takes no backup looks at each node
    var backups = new BackupGuide(mainstay);
    String before = backups.status().last().time();
    backups.forgetChecks();

    // Then
    mainstay.awaitEtcd(
        "a backup follows", LONG, s -> s.at("/backup/last/time").asText().compareTo(before) > 0);
    assertThat(mainstay.etcd().at("/status/warnings").toString()).doesNotContain("KeysChanged");

    // When the node has lost the kept file
    run("rm /etc/kubernetes/mainstay-keys/$(sha256sum </root/old-encryption.yaml | cut -c -64)");
    ExecResult without = attempt(RESTORE + " export $NAME shop --output-dir /root/part");
    backups.forgetChecks();

    // Then
    assertThat(without.exitCode()).as(without.stderr()).isEqualTo(2);
    assertThat(without.stderr()).contains("has changed since the backup");
    assertThat(without.stdout()).contains("COULD NOT BE READ", "secrets: ", "--encryption-config");
    assertThat(run(page.block("Read with an older key"))).contains(PASSWORD);
    Waiting.until(
        "an Event reports the changed key",
        LONG,
        Duration.ofSeconds(1),
        () -> run("kubectl get events --all-namespaces").contains("KeysChanged"));

    // When
    String destroy =
        "CONFIG="
            + EncryptionAtRest.FILE
            + "\n"
            + new Guide(cluster).block("Destroy the old keys and their backups");
    cluster.nodes().forEach(node -> page.run(destroy, node));

    // Then
    Backup newest = backups.status().last();
    assertThat(attempt("ls /var/lib/mainstay/etcd").stdout()).doesNotContain(backup.name());
    page.run("ls /var/lib/mainstay/etcd/" + newest.name() + ".db", cluster.node(newest.node()));
    cluster
        .nodes()
        .forEach(node -> page.run("! grep -r 'name: lab' /etc/kubernetes/mainstay-keys", node));
  }

  private String inDatabase(String command) {
    return onFirst(
        """
        for state in create condition=Ready; do kubectl wait -n shop pod/db-0 --for $state --timeout=2m >&2; done
        kubectl exec -n shop db-0 -- sh -c '%s'
        """
            .formatted(command));
  }

  private static String resource(String name) throws IOException {
    return Files.readString(
        Checkout.root().resolve("e2e/src/test/resources/deleted-objects/" + name));
  }

  private LabNode first() {
    return cluster.node("cp-1");
  }

  private String onFirst(String commands) {
    return page.run(commands, first());
  }

  private String run(String commands) {
    return attempt(commands).orThrow(commands);
  }

  private ExecResult attempt(String commands) {
    String script = "NAME=" + backup.name() + "\n" + commands;
    return cluster.exec(cluster.node(backup.node()), LONG, "bash", "-euc", script);
  }
}
