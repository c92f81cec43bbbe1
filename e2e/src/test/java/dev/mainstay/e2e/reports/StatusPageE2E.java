package dev.mainstay.e2e.reports;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Drain;
import dev.mainstay.e2e.DrainGuard;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.Browser;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** The status page of a lab node in Chromium. The pictures go to {@code e2e/target/status-page}. */
@RequiresDocker
@Tag("whole")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StatusPageE2E {
  private static final String OPERATOR = "dev.mainstay.operator.runtime.Main";
  private static final String GREEN =
      """
      [...document.querySelectorAll('main *')].map(e => getComputedStyle(e))
          .filter(s => [s.color, s.backgroundColor].includes('rgb(26, 127, 55)')).length""";

  private Mainstay mainstay;
  private KubeadmCluster cluster;
  private Browser browser;
  private String token;

  /** Serves the page, and does not hold the address at first. */
  private LabNode node;

  @BeforeAll
  void start() {
    mainstay = SharedCluster.settled();
    cluster = mainstay.cluster();
    new BackupGuide(mainstay).awaitIdle();
    browser = new Browser(cluster);
    token =
        cluster
            .kubectl(
                "get",
                "secret/mainstay-status-token",
                "--namespace=" + Mainstay.NAMESPACE,
                "--output=go-template={{.data.token | base64decode}}")
            .orThrow("get the token");
  }

  @BeforeEach
  void logIn() {
    node = cluster.others(mainstay.holder()).getLast();
    browser.resize(1100, 900);
    browser.open("http://anybody:%s@%s:9430/".formatted(token, node.address()));
    await("h1", "OK: All is well.");
  }

  @AfterAll
  void close() {
    browser.close();
    SharedCluster.remove();
  }

  @Test
  @Order(1)
  void updatesKeepLoginSelectionAndScrolling() {
    // Given
    photograph("well");
    String selected =
        browser
            .value(
                """
                (document.getElementById('text').open = true, scrollTo(0, 300),
                 getSelection().selectAllChildren(document.querySelector('#addresses strong')),
                 getSelection().toString())""")
            .asText();

    // When
    String seen = browser.text("#moves .unknown");
    Waiting.until(
        "the page is updated",
        LONG,
        Duration.ofSeconds(1),
        () -> !browser.text("#moves .unknown").equals(seen));

    // Then
    assertThat(browser.value("getSelection().toString()").asText())
        .isEqualTo(selected)
        .isEqualTo(mainstay.virtualIp());
    assertThat(browser.value("scrollY").asInt()).isEqualTo(300);
    assertThat(browser.value("document.getElementById('text').open").asBoolean()).isTrue();
    assertThat(browser.value(GREEN).asInt()).isPositive();
    assertThat(
            browser.value(
                "performance.getEntriesByType('resource').map(r => new URL(r.name).host)"))
        .isNotEmpty()
        .allMatch(host -> host.asText().equals(node.address() + ":9430"));
  }

  @Test
  @Order(2)
  void wrongPasswordIsNamedAndShowsNothing() {
    String url = "http://" + node.address() + ":9430/";
    assertThat(
            cluster
                .exec(mainstay.holder(), "curl", "-s", "--noproxy", "*", "-u", "anybody:wrong", url)
                .stdout())
        .startsWith("Wrong password");
    browser.open("http://anybody:wrong@" + mainstay.holder().address() + ":9430/");
    assertThat(browser.text("h1")).isEmpty();
  }

  @Test
  @Order(3)
  void frozenServerEndsAllGreenUntilItAnswersAgain() {
    var _ = cluster.faults().killProcess(node, OPERATOR, "STOP");
    try {
      assertOutOfDate("frozen");
    } finally {
      var _ = cluster.faults().killProcess(node, OPERATOR, "CONT");
    }
    await("h1", "OK: All is well.");
    Waiting.until(
        "the page is green", LONG, Duration.ofSeconds(1), () -> browser.value(GREEN).asInt() > 0);
  }

  @Test
  @Order(4)
  void markupInANodesMessageStaysText() {
    // When
    String markup = "<img src=x onerror=alert(1)>";
    String failure =
        "{time: '2020-01-01T00:00:00Z', reason: SaveFailed, count: 1, message: 'On node cp-2: %s'}"
            .formatted(markup);
    var _ = new BackupGuide(mainstay).takeNow(); // the next attempt is then a minute away
    cluster
        .kubectl(
            "patch",
            "etcdtopo/main",
            "--subresource=status",
            "--type=merge",
            "-p",
            "status: {backup: {failure: " + failure + "}}")
        .orThrow("patch the status");

    // Then
    await("#steps", markup);
    assertThat(browser.text("h1")).startsWith("WARNING: Backups of etcd: failing, the newest is");
    assertThat(browser.value("document.images.length").asInt()).isZero();
    photograph("backups-fail");
    // The operator does not remove a field that kubectl owns.
    cluster
        .kubectl(
            "patch",
            "etcdtopo/main",
            "--subresource=status",
            "--type=merge",
            "-p",
            "status: {backup: {failure: null}}")
        .orThrow("patch the status");
  }

  @Test
  @Order(5)
  void nodeIsDrainingUntilItsDrainHasEnded() {
    // Given a drain that waits
    LabNode holder = mainstay.holder();
    new DrainGuard(mainstay).awaitIdle();
    mainstay.changeTopology("{paused: true}");
    try (Drain drain = Drain.start(cluster, holder)) {
      await("#verdict", holder.name() + " is draining.");
      assertThat(card(holder)).contains("cordoned", "not yet: draining");
      photograph("draining");

      // When
      mainstay.changeTopology("{paused: false}");
      var _ = drain.await(LONG);

      // Then
      Waiting.until(
          "it is safe to stop", LONG, Duration.ofSeconds(1), () -> card(holder).endsWith("yes"));
    } finally {
      Drain.uncordon(cluster, holder);
    }
  }

  @Test
  @Order(6)
  void phoneLeadsFromALostMemberThroughALostQuorum() {
    // When
    List<LabNode> others = List.of(mainstay.holder(), cluster.others(mainstay.holder()).getFirst());
    var _ = cluster.faults().killNode(others.getFirst());

    // Then
    await("h1", "etcd works without " + others.getFirst().name());
    assertThat(browser.text("#steps li")).contains("Check that " + others.getFirst().name());
    await("#nodes", "not reporting");
    browser.resize(1100, 1150);
    photograph("member-down");

    // When
    browser.resize(360, 740);
    cluster.faults().stopEtcd(others.getLast());

    // Then
    await("h1", "OUTAGE: etcd has lost its quorum.");
    await("#steps li", "start etcd again");
    assertThat(
            browser
                .value("document.querySelector('#steps li').getBoundingClientRect().bottom")
                .asInt())
        .isLessThan(740);
    assertThat(browser.text("main")).contains("restore-cluster.sh").doesNotContain("rebuild --yes");
    photograph("quorum-lost-phone");
    var _ = browser.value("document.querySelectorAll('details').forEach(d => d.open = true)");
    assertThat(browser.text("#further")).contains("rebuild --yes").containsOnlyOnce("-user root");
    assertThat(browser.value("document.documentElement.scrollWidth").asInt())
        .isLessThanOrEqualTo(360);
    browser.preferDark(true);
    assertThat(browser.value("getComputedStyle(document.body).color").asText())
        .isEqualTo("rgb(255, 255, 255)");
    browser.resize(1100, 1900);
    photograph("quorum-lost");
    browser.preferDark(false);

    // When, Then
    cluster.faults().startEtcd(others.getLast());
    cluster.faults().startNode(others.getFirst());
    await("#moves", "etcd had lost its quorum");
    mainstay.awaitSettled(3, 1, LONG);
    photograph("after-the-outage");
  }

  @Test
  @Order(7)
  void pageOfANodeThatLosesItsPowerIsOutOfDate() {
    var _ = cluster.faults().killNode(node);
    assertOutOfDate("power-lost");
  }

  private void assertOutOfDate(String picture) {
    long start = System.nanoTime();
    await("#outdated", "This page is out of date");
    System.out.println(
        picture + ": out of date after " + Duration.ofNanos(System.nanoTime() - start));
    assertThat(browser.value("document.getElementById('outdated').checkVisibility()").asBoolean())
        .isTrue();
    assertThat(browser.value(GREEN).asInt()).isZero();
    photograph(picture);
  }

  private String card(LabNode of) {
    return browser
        .value(
            "[...document.querySelectorAll('.node')].map(n => n.innerText).find(t => t.startsWith('%s'))"
                .formatted(of.name()))
        .asText()
        .strip();
  }

  private void await(String selector, String text) {
    var _ =
        Waiting.untilSeen(
            selector + " says: " + text,
            LONG,
            Duration.ofMillis(500),
            () -> browser.text(selector) + "\n\nThe verdict: " + browser.text("#verdict"),
            seen -> seen.substring(0, seen.indexOf("\n\nThe verdict: ")).contains(text));
  }

  private void photograph(String name) {
    browser.photograph(Checkout.root().resolve("e2e/target/status-page/" + name + ".png"));
  }
}
