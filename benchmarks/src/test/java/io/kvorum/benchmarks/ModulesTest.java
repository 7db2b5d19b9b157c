package io.kvorum.benchmarks;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import io.kvorum.benchmarks.endpoint.EndpointOptions;
import io.kvorum.benchmarks.kubernetes.KubernetesTrial;
import java.nio.file.Files;
import java.nio.file.Path;

/** The POMs give the order of the modules: harness, workload tool, comparisons, report. These rules narrow what that order allows. */
@ArchTag("slow")
@AnalyzeClasses(packages = "io.kvorum.benchmarks", importOptions = ImportOption.DoNotIncludeTests.class)
final class ModulesTest {
    @ArchTest
    static final ArchRule theComparisonsUseOnlyTheWorkloadToolsConnectionOptions = noClasses()
            .that(areIn("comparisons"))
            .should()
            .dependOnClassesThat(areIn("workload-tool").and(not(belongToAnyOf(EndpointOptions.class))));

    @ArchTest
    static final ArchRule theReportUsesOnlyTheComparisonsKubernetesWorkload = noClasses()
            .that(areIn("plugin-report"))
            .should()
            .dependOnClassesThat(areIn("comparisons").and(not(belongToAnyOf(KubernetesTrial.class))));

    /** The tools measure any server through its port. */
    @ArchTest
    static final ArchRule onlyConvertersAndMicrobenchmarksKnowTheServersCode = classes()
            .that()
            .resideOutsideOfPackages("io.kvorum.benchmarks.source", "io.kvorum.benchmarks.jmh..")
            .should()
            .onlyDependOnClassesThat()
            .resideOutsideOfPackages("io.kvorum.server..", "io.kvorum.engine..", "io.kvorum.state..");

    @ArchTest
    static final ArchRule thePackagesHaveNoCycles = SlicesRuleDefinition.slices()
            .matching("io.kvorum.benchmarks.(**)")
            .should()
            .beFreeOfCycles();

    private static DescribedPredicate<JavaClass> areIn(String module) {
        return describe(
                "are in " + module,
                type -> type.getPackageName().startsWith("io.kvorum.benchmarks.")
                        && Files.isDirectory(Path.of(
                                module, "src/main/java", type.getPackageName().replace('.', '/'))));
    }
}
