package dev.mainstay.e2e.upstream;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.NextImage;
import dev.mainstay.e2e.lab.Evidence;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.services.Pools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Runs Kubernetes' tests for load balancers, and compares the results with {@link KnownFailures}.
 */
public final class LoadBalancerTestsMain {
  private static final String RESULTS = "e2e/target/load-balancer-tests";

  private LoadBalancerTestsMain() {}

  /**
   * Exit code 1 if a result is not the expected one.
   *
   * @param args optionally a regular expression; then only the tests whose names contain a match
   *     run
   */
  public static void main(String[] args) throws IOException {
    try {
      var known =
          KnownFailures.parse(Files.readString(Checkout.root().resolve(KnownFailures.FILE)));
      String only = String.join(" ", args);
      List<Spec> specs = run(Pattern.compile(only));
      judge(specs, only.isEmpty() ? known : known.about(specs));
    } catch (LabException e) {
      var _ = Evidence.keep();
      System.err.println("\nThe tests FAILED: " + e.getMessage());
      System.exit(1);
    }
    System.exit(0);
  }

  private static List<Spec> run(Pattern only) throws IOException {
    KubeadmCluster cluster =
        KubeadmCluster.named("load-balancer-tests")
            .controlPlaneNodes(1)
            .workers(2)
            .images(List.of(Mainstay.IMAGE, TestClient.AGNHOST, PodNetwork.DNS_IMAGE))
            .start();
    NextImage.tag(cluster, TestClient.AGNHOST, TestClient.AGNHOST_OF_TESTS);
    PodNetwork.keepSourceAddresses(cluster);
    PodNetwork.startDns(cluster);
    Mainstay.install(
        cluster, "addressPools.enabled=true", "addressPools.servicesWithoutClass=true");
    var pools = new Pools(cluster);
    pools.apply("tests", pools.range(129, 158));
    pools.awaitReady("tests", cluster.nodes().size());

    TestClient client = TestClient.start(cluster, pools.address(128) + "/27");
    System.out.println(
        "All tests together take 15 to 20 minutes. The output and report will be in " + RESULTS);
    client.run(cluster.kubeconfig(), only);
    Path results = Files.createDirectories(Checkout.root().resolve(RESULTS));
    Files.writeString(results.resolve("output.log"), client.log());
    String report = client.report();
    Files.writeString(results.resolve("junit.xml"), report);
    return Spec.of(report, only);
  }

  private static void judge(List<Spec> specs, KnownFailures known) {
    specs.forEach(spec -> System.out.println(known.describe(spec)));
    System.out.printf(
        "%n%d of %d tests passed.%n", specs.stream().filter(Spec::passed).count(), specs.size());
    List<String> surprises = known.surprises(specs);
    if (!surprises.isEmpty()) {
      throw new LabException(
          "the results differ from " + KnownFailures.FILE + "\n" + String.join("\n", surprises));
    }
  }
}
