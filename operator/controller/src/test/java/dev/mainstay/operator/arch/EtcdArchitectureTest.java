package dev.mainstay.operator.arch;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** The plan of the package etcd, as docs/dev/code-map.md draws it. */
@AnalyzeClasses(
    packages = "dev.mainstay.operator.etcd",
    importOptions = ImportOption.DoNotIncludeTests.class)
class EtcdArchitectureTest {
  private static final String FEATURES = "..etcd.(backup|drain|repair|recovery)..";

  @ArchTest
  static final ArchRule everyClassHasItsLayer =
      layeredArchitecture()
          .consideringOnlyDependenciesInLayers()
          .layer("reconciler")
          .definedBy("..operator.etcd")
          .layer("monitor")
          .definedBy("..etcd.monitor")
          .layer("report")
          .definedBy("..etcd.report")
          .layer("features")
          .definedBy(FEATURES, "..etcd.step", "..etcd.config")
          .layer("safety")
          .definedBy("..etcd.safety")
          .layer("observation")
          .definedBy("..etcd.(client|observe|quorum)..")
          .whereLayer("reconciler")
          .mayNotBeAccessedByAnyLayer()
          .whereLayer("report")
          .mayOnlyAccessLayers("features", "safety", "observation")
          .whereLayer("features")
          .mayOnlyAccessLayers("safety", "observation")
          .whereLayer("safety")
          .mayOnlyAccessLayers("observation")
          .whereLayer("observation")
          .mayNotAccessAnyLayer()
          .ensureAllClassesAreContainedInArchitecture();

  @ArchTest
  static final ArchRule featuresDoNotKnowEachOther =
      slices()
          .matching(FEATURES)
          .should()
          .notDependOnEachOther()
          .because("a rule that two of them need belongs in safety");

  @ArchTest
  static final ArchRule decisionsDoNotReachTheirIo =
      classes()
          .that()
          .resideInAPackage("..etcd.*.io")
          .should()
          .onlyHaveDependentClassesThat()
          .resideInAnyPackage("..operator.etcd", "..etcd.monitor", "..etcd.*.io");

  @ArchTest
  static final ArchRule reportDecidesNothing =
      noClasses()
          .that()
          .resideInAPackage("..etcd.report")
          .should()
          .dependOnClassesThat()
          .haveNameMatching(".*(Planner|Gates|Recommender|DisruptionRule)");

  @ArchTest
  static final ArchRule rootHasOnlyTheReconciler =
      classes()
          .that()
          .resideInAPackage("..operator.etcd")
          .and()
          .areTopLevelClasses()
          .should()
          .haveNameMatching(".*\\.(EtcdTopologyReconciler|ObservationEvents|Plan|package-info)")
          .because("everything else belongs to a feature");
}
