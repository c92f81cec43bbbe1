package dev.mainstay.operator.arch;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec;
import dev.mainstay.operator.protocol.config.NodeConfig;
import java.net.Socket;
import java.time.Clock;
import java.time.Instant;

/** How the packages of the operator may depend on each other. */
@AnalyzeClasses(
    packages = "dev.mainstay.operator",
    importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
  /** Packages that decide or write text, and talk to nobody. */
  private static final String[] PURE = {
    "..operator.status..",
    "..operator.vrrp..",
    "..operator.endpoint.keepalived..",
    "..operator.endpoint.kubevip..",
    "..operator.endpoint.plan..",
    "..operator.endpoint.dataplane..",
    "..operator.endpoint.facts..",
    "..operator.endpoint.gate..",
    "..operator.endpoint.rollout..",
    "..operator.endpoint.service..",
    "..operator.etcd.quorum..",
    "..operator.etcd.safety..",
    "..operator.etcd.report..",
    "..operator.etcd.step",
    "..operator.etcd.backup",
    "..operator.etcd.drain",
    "..operator.etcd.repair",
    "..operator.etcd.repair.nospace",
    "..operator.etcd.recovery",
    "..operator.pool.plan..",
    "..operator.pool.assign..",
    "..operator.pool.dataplane..",
    "..operator.pool.report.."
  };

  private static final String[] PROVIDERS = {"..endpoint.keepalived..", "..endpoint.kubevip.."};

  @ArchTest
  static final ArchRule packagesHaveNoCycles =
      slices()
          .matching("dev.mainstay.operator.(**)")
          .should()
          .beFreeOfCycles()
          .because("a package in a cycle can only be understood together with all the others");

  @ArchTest
  static final ArchRule purePackagesUseNoFramework =
      noClasses()
          .that()
          .resideInAnyPackage(PURE)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.fabric8.kubernetes.client..", "io.javaoperatorsdk..", "org.slf4j..")
          .because("decisions are pure: no client, no framework, no log");

  /** Nodes of a large cluster with their images and managed fields do not fit into the heap. */
  @ArchTest
  static final ArchRule nodesAreOnlyReadInShort =
      noClasses()
          .should()
          .dependOnClassesThat()
          .areAssignableTo(io.fabric8.kubernetes.api.model.Node.class)
          .because("kube.Nodes keeps the few fields that are needed");

  @ArchTest
  static final ArchRule endpointEtcdAndPoolAreIndependent =
      slices()
          .matching("dev.mainstay.operator.(endpoint|etcd|pool)..")
          .should()
          .notDependOnEachOther()
          .because("what one needs of the other is an interface in status or kube");

  @ArchTest
  static final ArchRule vrrpKnowsNoResource =
      noClasses()
          .that()
          .resideInAPackage("..operator.vrrp..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "..operator.endpoint..",
              "..operator.etcd..",
              "..operator.pool..",
              "dev.mainstay.api..")
          .because("every kind of resource that has addresses uses it");

  @ArchTest
  static final ArchRule onlyDataPlaneNamesTheProviders =
      noClasses()
          .that()
          .resideOutsideOfPackages(PROVIDERS)
          .and()
          .haveNameNotMatching(".*\\.endpoint\\.DataPlane(\\$.*)?")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(PROVIDERS)
          .orShould()
          .dependOnClassesThat()
          .areAssignableTo(ControlPlaneEndpointSpec.Provider.class)
          .because("what differs between the providers is a method of Provider");

  /** ProviderChange orders the steps from one provider to another, so it has to tell them apart. */
  @ArchTest
  static final ArchRule nobodyElseFindsTheProviderInAConfiguration =
      noClasses()
          .that()
          .resideInAPackage("..operator.endpoint..")
          .and()
          .resideOutsideOfPackages(PROVIDERS)
          .and()
          .haveNameNotMatching(".*\\.(DataPlane|ProviderChange)")
          .should()
          .accessTargetWhere(
              targetOwner(type(NodeConfig.class)).and(target(nameMatching("runsVrrp|vrrp"))))
          .because("Provider.OfNode gives the provider of a node");

  @ArchTest
  static final ArchRule onlyRuntimeReadsClockAndEnvironment =
      noClasses()
          .that()
          .resideOutsideOfPackage("..runtime..")
          .should()
          .callMethod(Instant.class, "now")
          .orShould()
          .callMethod(Clock.class, "systemUTC")
          .orShould()
          .callMethod(System.class, "currentTimeMillis")
          .orShould()
          .callMethod(System.class, "nanoTime")
          .orShould()
          .callMethod(System.class, "getenv")
          .because("a test cannot repeat what reads the clock or the environment");

  @ArchTest
  static final ArchRule socketsUseNoProxy =
      noClasses()
          .should()
          .callConstructor(Socket.class)
          .because("only a socket with Proxy.NO_PROXY ignores the JVM's SOCKS proxy");
}
