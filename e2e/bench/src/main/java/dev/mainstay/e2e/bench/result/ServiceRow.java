package dev.mainstay.e2e.bench.result;

import static dev.mainstay.e2e.bench.result.ServiceRow.Provider.KUBE_VIP;
import static dev.mainstay.e2e.bench.result.ServiceRow.Provider.MAINSTAY;
import static dev.mainstay.e2e.bench.result.ServiceRow.Provider.METALLB;

import java.util.Locale;

/** The rows of the benchmark of Services, in the order of its table. */
public enum ServiceRow {
  POWER(MAINSTAY, 10, "the holder loses its power, Local"),
  POWER_KUBE_VIP(KUBE_VIP, 5, "the holder loses its power, Local"),
  POWER_METALLB(METALLB, 5, "the holder loses its power, Local"),
  NO_API(MAINSTAY, 5, "the holder loses its power, Local, no API"),
  NO_API_KUBE_VIP(KUBE_VIP, 1, "the holder loses its power, Local, no API"),
  NO_API_METALLB(METALLB, 3, "the holder loses its power, Local, no API"),
  POWER_CLUSTER(MAINSTAY, 5, "the holder loses its power, Cluster, until no connection fails"),
  POWER_SAME_NODE(
      MAINSTAY,
      5,
      "the holder loses its power, Cluster with PreferSameNode, until no connection fails"),
  CREATE_CLUSTER(MAINSTAY, 10, "from creating a Service to its first answer, Cluster"),
  CREATE_LOCAL(MAINSTAY, 10, "from creating a Service to its first answer, Local"),
  CHURN(MAINSTAY, 1, "50 Services created and deleted under load"),
  IDLE_CLUSTER(MAINSTAY, 1, "64 addresses in use, idle, Cluster"),
  IDLE_LOCAL(MAINSTAY, 1, "64 addresses in use, idle, Local"),
  OTHER_SERVICES(MAINSTAY, 1, "5 000 Services of other types"),
  OTHER_CLASS(MAINSTAY, 5, "a new Service beside 2 000 of another class"),
  LARGE_OTHER_CLASS(MAINSTAY, 5, "a new Service beside 400 large ones of another class"),
  LARGE_OWN_CLASS(MAINSTAY, 5, "a new Service beside 400 large ones of Mainstay's class"),
  LARGE_RANGES(MAINSTAY, 1, "pools of three sizes with 5 Services each, idle"),
  MANY_SERVICES(MAINSTAY, 100, "Services created one after the other in a /24"),
  MANY_NODES(MAINSTAY, 1, "a new pool with the default selector among 500 Nodes");

  /** What gives a Service its address. The versions are those of the modules in {@code e2e/lab}. */
  public enum Provider {
    MAINSTAY("Mainstay"),
    KUBE_VIP("kube-vip 1.2.1"),
    METALLB("MetalLB 0.16.2");

    private final String label;

    Provider(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }
  }

  private final Provider provider;
  private final int runs;
  private final String what;

  ServiceRow(Provider provider, int runs, String what) {
    this.provider = provider;
    this.runs = runs;
    this.what = what;
  }

  /** Returns its name on the command line. */
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public Provider provider() {
    return provider;
  }

  /** Returns the default number of runs. */
  public int runs() {
    return runs;
  }

  /** Whether it needs a cluster with a /16 and with IPv6. Such a row makes its own pools. */
  public boolean needsWideSubnets() {
    return this == LARGE_RANGES || this == MANY_SERVICES || this == MANY_NODES;
  }

  String what() {
    return what;
  }
}
