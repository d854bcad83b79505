package dev.casty;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.conditions.ArchConditions.be;
import static com.tngtech.archunit.lang.conditions.ArchConditions.implement;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.casty.runtime.host.HostedSystem;
import dev.casty.runtime.host.SystemConfig;
import dev.casty.runtime.system.HostedLocalSystem;
import java.io.Externalizable;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.reflect.Type;
import java.time.Clock;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the dependencies between packages, and the packages' names. */
class ArchitectureTest {
    private static final String[] INTERNALS = {"dev.casty.runtime.."};
    private static final Set<String> KINDS_OF_CLASSES =
            Set.of("util", "utils", "impl", "helper", "helpers", "common", "manager", "managers", "misc", "internal");

    /** Packages and classes that are public for a user that this test can't see, usually another module. */
    private static final Set<String> FOR_OTHER_MODULES = Set.of(
            "dev.casty.runtime.host",
            "dev.casty.runtime.effects.outbox.ReplyReleases", // for a constant, which the compiler inlines
            "dev.casty.runtime.layout",
            "dev.casty.runtime.readmodel",
            "dev.casty.runtime.spec",
            "dev.casty.runtime.journal.ForwardingJournal",
            "dev.casty.runtime.tracked.OrderMarks",
            "dev.casty.runtime.tracked.edit.Edit",
            "dev.casty.runtime.inspection.OfflineDeletion",
            "dev.casty.runtime.inspection.ReservedFields",
            "dev.casty.runtime.inspection.DeadLetterEdit",
            "dev.casty.runtime.inspection.StoredParts",
            "dev.casty.runtime.inspection.StoredState",
            "dev.casty.runtime.stream.StreamProtocol",
            "dev.casty.runtime.stream.EmitterLocator",
            "dev.casty.runtime.journal.offline.StagedJournal",
            "dev.casty.runtime.journal.offline.FileJournalStates",
            "dev.casty.runtime.journal.TargetJournalKind",
            "dev.casty.runtime.journal.offline.JournalInspection",
            "dev.casty.runtime.journal.offline.JournalReport",
            "dev.casty.runtime.journal.ConvertedState",
            "dev.casty.runtime.journal.StateForm",
            "dev.casty.runtime.journal.StateConverter",
            "dev.casty.runtime.journal.StoredStates",
            "dev.casty.runtime.durable.fields.StateTracker",
            "dev.casty.runtime.durable.format.ChangeEntry");

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("dev.casty");

    @Test
    void onlyActorSystemDependsOnInternals() {
        noClasses()
                .that()
                .resideInAnyPackage("dev.casty", "dev.casty.spi", "dev.casty.annotation")
                .and()
                .doNotBelongToAnyOf(ActorSystem.class)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(INTERNALS)
                .check(CLASSES);
    }

    @Test
    void actorSystemDependsOnlyOnTheSystemPackageAndItsConfiguration() {
        noClasses()
                .that(belongToAnyOf(ActorSystem.class))
                .should()
                .dependOnClassesThat(resideInAnyPackage(INTERNALS)
                        .and(describe(
                                "are not of the system, nor how it is configured",
                                type -> !type.getPackageName().equals("dev.casty.runtime.system")
                                        && !type.isEquivalentTo(SystemConfig.class))))
                .check(CLASSES);
    }

    @Test
    void supervisionIsAPureCore() {
        classes()
                .that()
                .resideInAPackage("dev.casty.runtime.supervision")
                .should()
                .onlyDependOnClassesThat(resideInAnyPackage(
                                "dev.casty",
                                "dev.casty.annotation",
                                "dev.casty.runtime.supervision",
                                "java.lang",
                                "java.util",
                                "java.util.random",
                                "java.time",
                                "org.jspecify.annotations")
                        .and(describe("are no threads and no clocks", type -> !isMachine(type))))
                .check(CLASSES);
    }

    private static boolean isMachine(JavaClass type) {
        return type.isEquivalentTo(Thread.class)
                || type.isEquivalentTo(System.class)
                || type.isAssignableTo(Clock.class)
                || type.isEquivalentTo(Instant.class);
    }

    @Test
    void theComponentsOfACellDoNotDependOnCells() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "dev.casty.runtime.mailbox",
                        "dev.casty.runtime.time",
                        "dev.casty.runtime.dispatch",
                        "dev.casty.runtime.event",
                        "dev.casty.runtime.ask",
                        "dev.casty.runtime.behavior",
                        "dev.casty.runtime.send",
                        "dev.casty.runtime.spawn",
                        "dev.casty.runtime.timer",
                        "dev.casty.runtime.supervision")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("dev.casty.runtime.cell", "dev.casty.runtime.system")
                .check(CLASSES);
    }

    @Test
    void cellsDoNotDependOnTheSystem() {
        noClasses()
                .that()
                .resideInAPackage("dev.casty.runtime.cell")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("dev.casty.runtime.system")
                .check(CLASSES);
    }

    @Test
    void mailboxesTimeAndDispatchStandAlone() {
        for (var alone : Set.of("mailbox", "time", "dispatch")) {
            noClasses()
                    .that()
                    .resideInAPackage("dev.casty.runtime." + alone)
                    .should()
                    .dependOnClassesThat(resideInAnyPackage(INTERNALS)
                            .and(describe(
                                    "are others", type -> !type.getPackageName().equals("dev.casty.runtime." + alone))))
                    .check(CLASSES);
        }
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching("dev.casty.runtime.(**)")
                .should()
                .beFreeOfCycles()
                // A static factory method of the interface, like List.of().
                .ignoreDependency(HostedSystem.class, HostedLocalSystem.class)
                .check(CLASSES);
    }

    @Test
    void reflectionAndJavaSerializationAreNotUsed() {
        noClasses()
                .should()
                .dependOnClassesThat(resideInAPackage("java.lang.reflect..")
                        // Generated code describes generic types for dependency injection containers.
                        .and(describe(
                                "are no types",
                                type -> !type.getBaseComponentType().isAssignableTo(Type.class)))
                        .or(belongToAnyOf(ObjectInputStream.class))
                        .or(belongToAnyOf(ObjectOutputStream.class))
                        .or(belongToAnyOf(Externalizable.class)))
                .check(CLASSES);
        noClasses()
                .that()
                .areNotAssignableTo(Throwable.class)
                .and()
                .areNotEnums()
                .should(implement(Serializable.class))
                .check(CLASSES);
    }

    @Test
    void timeAndRandomnessComeOnlyFromThePlatform() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "dev.casty.runtime.ask",
                        "dev.casty.runtime.behavior",
                        "dev.casty.runtime.cell",
                        "dev.casty.runtime.event",
                        "dev.casty.runtime.send",
                        "dev.casty.runtime.spawn",
                        "dev.casty.runtime.timer")
                .should()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(Math.class, "random")
                .orShould()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.util.concurrent.ThreadLocalRandom")
                .check(CLASSES);
    }

    @Test
    void aClassIsPublicOnlyIfAnotherPackageUsesIt() {
        var usedElsewhere = CLASSES.stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use -> !use.getTargetClass()
                        .getPackageName()
                        .equals(use.getOriginClass().getPackageName()))
                .map(use -> use.getTargetClass().getName().replaceFirst("\\$.*", ""))
                .collect(Collectors.toSet());
        classes()
                .that()
                .resideInAnyPackage(INTERNALS)
                .and()
                .areTopLevelClasses()
                .and()
                .arePublic()
                .should(be(describe(
                        "used in another package",
                        type -> usedElsewhere.contains(type.getName())
                                || FOR_OTHER_MODULES.contains(type.getPackageName())
                                || FOR_OTHER_MODULES.contains(type.getName()))))
                .check(CLASSES);
    }

    @Test
    void aPackageIsAConceptAndNotAKindOfClass() {
        noClasses()
                .should(be(describe(
                        "in a package named after a kind of class",
                        type -> Stream.of(type.getPackageName().split("\\.", -1))
                                .anyMatch(KINDS_OF_CLASSES::contains))))
                .check(CLASSES);
    }
}
