package io.kvorum.spring.integration;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** This module is built after the distribution, so the architecture test there cannot see it. */
@AnalyzeClasses(packages = "io.kvorum.spring", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("slow")
final class DependenciesTest {
    @ArchTest
    static final ArchRule usesOnlyTheClientAndSpringIntegration = classes()
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "org.jspecify.annotations",
                    "org.springframework.integration..",
                    "io.kvorum.spring.integration",
                    "io.kvorum.client",
                    "io.kvorum.client.error",
                    "io.kvorum.client.keys",
                    "io.kvorum.client.recipe");
}
