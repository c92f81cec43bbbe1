package dev.mainstay.e2e.bench.services;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.bench.result.BenchFiles;
import dev.mainstay.e2e.bench.result.Machine;
import dev.mainstay.e2e.bench.result.ServiceResult;
import dev.mainstay.e2e.bench.result.ServiceResult.Figures;
import dev.mainstay.e2e.bench.result.ServiceRow;
import dev.mainstay.e2e.bench.result.ServicesSection;
import dev.mainstay.e2e.bench.result.Table;
import dev.mainstay.e2e.lab.Evidence;
import dev.mainstay.e2e.lab.Families;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.WideSubnet;
import dev.mainstay.e2e.services.Pools;
import dev.mainstay.e2e.services.WebPods;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Measures Services of type LoadBalancer. Each row is saved at once. */
public final class ServicesBenchMain {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final BenchFiles FILES =
      new BenchFiles(Checkout.root().resolve("e2e/target/bench"));

  private final KubeadmCluster cluster;
  private final Mainstay mainstay;
  private final List<LabNode> workers;
  private final MainstayPool pool;
  private final KubernetesClient api;
  private @Nullable Balancer installed;

  /** Starts a cluster in place of the previous one. */
  private ServicesBenchMain(Families families) {
    cluster = Mainstay.threeNodes("bench-services").workers(2).families(families).start();
    mainstay = Mainstay.install(cluster, "addressPools.enabled=true");
    workers = cluster.nodes().stream().filter(n -> !n.controlPlane()).toList();
    pool = new MainstayPool(new Pools(cluster));
    api =
        new KubernetesClientBuilder()
            .withConfig(Config.fromKubeconfig(cluster.kubeconfig()))
            .build();
  }

  /** Exit code 1 if a row could not be measured, and 2 for wrong arguments. */
  public static void main(String[] args) {
    try {
      ServicesOptions options = options(args);
      List<ServiceRow> agenda = options.agenda(FILES.services());
      if (agenda.isEmpty()) {
        System.out.println(
            "Every row has a result. Name rows to measure them anew.\n" + ServicesOptions.USAGE);
      } else {
        runAll(agenda, options);
      }
      System.out.println(FILES.report(tables()));
    } catch (LabException e) {
      System.err.println("\nThe bench FAILED: " + e.getMessage());
      System.exit(1);
    }
    System.exit(0);
  }

  private static ServicesOptions options(String[] args) {
    try {
      return ServicesOptions.parse(args);
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage() + "\n" + ServicesOptions.USAGE);
      System.exit(2);
      throw e;
    }
  }

  private static void runAll(List<ServiceRow> agenda, ServicesOptions options) {
    List<String> failed = new ArrayList<>();
    for (boolean wide : List.of(false, true)) {
      List<ServiceRow> rows =
          agenda.stream().filter(row -> row.needsWideSubnets() == wide).toList();
      if (!rows.isEmpty()) {
        failed.addAll(
            new ServicesBenchMain(wide ? Families.DUAL_STACK : Families.IPV4).run(rows, options));
      }
    }
    if (!failed.isEmpty()) {
      throw new LabException("no new result for --rows " + String.join(",", failed));
    }
  }

  /** Returns the rows that could not be measured. */
  private List<String> run(List<ServiceRow> agenda, ServicesOptions options) {
    mainstay.applySamples();
    mainstay.awaitSettled(3, 1, LIMIT);
    new WebPods(cluster).startOn(workers);
    List<String> failed = new ArrayList<>();
    for (ServiceRow row : agenda) {
      System.out.printf("row %d/%d: %s%n", agenda.indexOf(row) + 1, agenda.size(), row.id());
      try {
        Figures figures = measure(row, options.runs().orElse(row.runs()));
        System.out.println(row.id() + ": " + figures.text());
        save(new ServiceResult(row, Machine.now(), figures));
      } catch (RuntimeException e) {
        System.err.println(row.id() + " FAILED: " + e);
        failed.add(row.id());
        var _ = Evidence.keep();
        cluster.faults().mendAll();
      }
    }
    api.close();
    return failed;
  }

  /** Installs the provider in place of that of the previous row. */
  private Balancer prepare(ServiceRow.Provider provider) {
    Balancer wanted =
        switch (provider) {
          case MAINSTAY -> pool;
          case KUBE_VIP -> Peer.kubeVip(cluster);
          case METALLB -> Peer.metalLb(cluster);
        };
    if (installed != null && !installed.equals(wanted)) {
      installed.remove();
    }
    installed = wanted;
    wanted.install();
    if (provider == ServiceRow.Provider.MAINSTAY) {
      pool.awaitHeld(0);
    }
    return wanted;
  }

  private Figures measure(ServiceRow row, int runs) {
    api.services().inNamespace("default").withField("spec.type", "LoadBalancer").delete();
    var power = new PowerLoss(cluster, workers);
    var changes = new ServiceChanges(mainstay, pool, api);
    var costs = new Costs(mainstay, pool, api);
    var large = new LargePools(pool.pools(), costs, changes);
    var crowd = new ForeignServices(api, costs, changes);
    Balancer balancer = pool;
    if (row.needsWideSubnets()) {
      large.remove();
      WideSubnet.addTo(cluster);
    } else {
      balancer = prepare(row.provider());
    }
    return switch (row) {
      case POWER, POWER_KUBE_VIP, POWER_METALLB -> power.local(balancer, true, runs);
      case NO_API, NO_API_KUBE_VIP, NO_API_METALLB -> power.local(balancer, false, runs);
      case POWER_CLUSTER -> power.cluster(pool.pools(), runs);
      case POWER_SAME_NODE -> power.sameNode(pool.pools(), runs);
      case CREATE_CLUSTER -> changes.creation(false, runs);
      case CREATE_LOCAL -> changes.creation(true, runs);
      case CHURN -> changes.churn();
      case IDLE_CLUSTER -> costs.idle(false);
      case IDLE_LOCAL -> costs.idle(true);
      case OTHER_SERVICES -> costs.otherServices();
      case OTHER_CLASS -> crowd.beside(2000, "example.com/other", 0, runs);
      case LARGE_OTHER_CLASS -> crowd.beside(400, "example.com/other", 250_000, runs);
      case LARGE_OWN_CLASS -> crowd.beside(400, "mainstay.dev/vrrp", 250_000, runs);
      case LARGE_RANGES -> large.sizes();
      case MANY_SERVICES -> large.manyServices(runs);
      case MANY_NODES -> large.manyNodes();
    };
  }

  private static void save(ServiceResult result) {
    FILES.write(
        Stream.concat(
                FILES.services().stream().filter(r -> r.row() != result.row()), Stream.of(result))
            .toList());
    FILES.writeTables(tables());
  }

  private static List<Table> tables() {
    return List.of(ServicesSection.table(FILES.services()));
  }
}
