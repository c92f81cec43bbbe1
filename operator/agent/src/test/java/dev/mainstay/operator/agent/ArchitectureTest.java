package dev.mainstay.operator.agent;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the classes of the agent may depend on. */
class ArchitectureTest {
  private static final JavaClasses AGENT =
      new ClassFileImporter()
          .withImportOption(location -> !location.contains("/test-classes/"))
          .importPackagesOf(Agent.class);

  /** The classes that decide or write text, and the values that they work on. */
  private static final List<String> PURE =
      List.of(
          """
          Action AddressSelection NodeSnapshot Keepalived VrrpState Link InterfaceAddress NatChain
          AddressOptions
          HolderEvidence OrphanedAddresses LastResort FormerAddresses
          HttpResponses ConfigRefusals Departure Adoption Takeover StrayAddressCleanup Reannouncement
          HolderSearch VrrpCounters AddressBridge KeepalivedShutdown KeepalivedWatchdog
          KubeVipWatchdog SourceLoss RedirectTable NatConflicts ReportBuilder AgentConfig
          AssignedAddress Fitness Ownership Eligibility FilterTable Interfaces NftFamily
          Assessment Comparison ConfigVersions FaultTexts Handover Hearing HoldTimer
          Backend BackendStates CheckResult NodeProbes Readiness ServerEvidence ServerPolicy Verdict
          VrrpNetwork Reach Symptom Witness Diagnosis Standing NetworkJudge PeerHistory\
          """
              .split("\\s"));

  @Test
  void agentUsesOnlyProtocolAndJdk() {
    classes()
        .should()
        .onlyDependOnClassesThat(
            resideInAnyPackage("..operator.agent..", "..operator.protocol..", "java..")
                .or(resideInAnyPackage("org.jspecify..", "jdk.net"))
                .and(DescribedPredicate.not(simpleName("NodeReportReader"))))
        .because("it runs as root, and its class path has nothing else, not even Jackson")
        .check(AGENT);
  }

  @Test
  void packagesHaveNoCycles() {
    slices().matching("dev.mainstay.operator.(**)").should().beFreeOfCycles().check(AGENT);
  }

  @Test
  void decisionsDoNoInputOrOutput() {
    DescribedPredicate<JavaClass> pure =
        belongTo(DescribedPredicate.describe("are pure", c -> PURE.contains(c.getSimpleName())));

    assertThat(AGENT).extracting(JavaClass::getSimpleName).containsAll(PURE);
    classes()
        .that(pure)
        .should()
        .onlyDependOnClassesThat(
            pure.or(resideInAnyPackage("..protocol.(config|lines|net|pool|report)", "java.util.."))
                .or(resideInAnyPackage("org.jspecify.."))
                .or(
                    DescribedPredicate.describe(
                        "an enum's values",
                        (JavaClass c) -> c.isArray() && pure.test(c.getBaseComponentType())))
                .or(simpleName("int[]")) // the compiler's table for a switch over an enum
                .or(nameMatching("java\\.lang\\.(?!Process|Runtime$|System|Thread)\\w+")))
        .because("a test gives them a snapshot and reads the actions that they return")
        .check(AGENT);
  }

  @Test
  void socketsUseNoProxy() {
    noClasses()
        .should()
        .callConstructor(Socket.class)
        .because("only a socket with Proxy.NO_PROXY ignores the JVM's SOCKS proxy")
        .check(AGENT);
  }
}
