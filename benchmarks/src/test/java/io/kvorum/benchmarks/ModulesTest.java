package io.kvorum.benchmarks;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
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
import java.nio.file.Files;
import java.nio.file.Path;

/** Every tool depends on the harness. The only dependency between tools is that of the report on the workload tool, for recordings. */
@ArchTag("slow")
@AnalyzeClasses(packages = "io.kvorum.benchmarks", importOptions = ImportOption.DoNotIncludeTests.class)
final class ModulesTest {
    @ArchTest
    static final ArchRule theComparisonsDoNotUseTheWorkloadTool =
            noClasses().that(areIn("comparisons")).should().dependOnClassesThat(areIn("workload-tool"));

    @ArchTest
    static final ArchRule theReportDoesNotUseTheComparisons =
            noClasses().that(areIn("plugin-report")).should().dependOnClassesThat(areIn("comparisons"));

    /** The tools measure any server through its port. */
    @ArchTest
    static final ArchRule onlyConvertersMicrobenchmarksAndTheEmbeddingApplicationKnowTheServersCode = classes()
            .that()
            .resideOutsideOfPackages(
                    "io.kvorum.benchmarks.source", "io.kvorum.benchmarks.jmh..", "io.kvorum.benchmarks.embedded")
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
