package dev.casty.processor;

import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import dev.casty.depth.Slow;
import org.junit.jupiter.api.Test;

/**
 * Checks the package dependencies. Reading, validation, generation and schema evolution share only the model and the
 * diagnostics, and only the entry point depends on all of them.
 */
@Slow
class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("dev.casty.processor");

    @Test
    void dependenciesPointOneWay() {
        layeredArchitecture()
                .consideringOnlyDependenciesInLayers()
                .layer("entry")
                .definedBy("dev.casty.processor")
                .layer("read")
                .definedBy("dev.casty.processor.read..")
                .layer("incremental")
                .definedBy("dev.casty.processor.incremental")
                .layer("validate")
                .definedBy("dev.casty.processor.validate..")
                .layer("report")
                .definedBy("dev.casty.processor.report")
                .layer("generate")
                .definedBy("dev.casty.processor.generate..")
                .layer("schema")
                .definedBy("dev.casty.processor.schema")
                .layer("evolution")
                .definedBy("dev.casty.processor.evolution")
                .layer("model")
                .definedBy("dev.casty.processor.model..")
                .whereLayer("entry")
                .mayNotBeAccessedByAnyLayer()
                .whereLayer("read")
                .mayOnlyBeAccessedByLayers("entry", "incremental")
                .whereLayer("incremental")
                .mayOnlyBeAccessedByLayers("entry")
                .whereLayer("validate")
                .mayOnlyBeAccessedByLayers("entry")
                .whereLayer("generate")
                .mayOnlyBeAccessedByLayers("entry")
                .whereLayer("evolution")
                .mayOnlyBeAccessedByLayers("entry")
                .whereLayer("schema")
                .mayOnlyBeAccessedByLayers("entry", "evolution")
                .whereLayer("report")
                .mayOnlyBeAccessedByLayers("entry", "validate", "evolution")
                .whereLayer("model")
                .mayOnlyBeAccessedByLayers("entry", "read", "validate", "report", "generate", "schema", "evolution")
                .check(CLASSES);
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching("dev.casty.(**)").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void validatorsDoNotDependOnTheCompilerApi() {
        ArchRuleDefinition.noClasses()
                .that()
                .resideInAnyPackage("dev.casty.processor.validate..", "dev.casty.processor.evolution")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("javax.lang.model.element", "javax.lang.model.type", "javax.annotation.processing")
                .check(CLASSES);
    }
}
