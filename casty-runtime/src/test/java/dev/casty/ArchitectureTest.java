package dev.casty;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.conditions.ArchConditions.be;
import static com.tngtech.archunit.lang.conditions.ArchConditions.implement;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.casty.depth.Slow;
import dev.casty.runtime.actor.durability.Durability;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.host.HostedSystem;
import dev.casty.runtime.actor.host.SystemConfig;
import dev.casty.runtime.durable.DeferredEffects;
import dev.casty.runtime.durable.Persistence;
import dev.casty.runtime.durable.Rollback;
import dev.casty.runtime.durable.Turn;
import dev.casty.runtime.durable.TurnPhase;
import dev.casty.runtime.durable.effects.ActorEffects;
import dev.casty.runtime.durable.effects.RequestMessage;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.EffectHost;
import dev.casty.runtime.system.HostedLocalSystem;
import java.io.Externalizable;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the dependencies between packages, the packages' names, and that each rule of a turn is kept in one place. */
@Slow
class ArchitectureTest {
    private static final String[] INTERNALS = {"dev.casty.runtime.."};
    private static final Set<String> KINDS_OF_CLASSES =
            Set.of("util", "utils", "impl", "helper", "helpers", "common", "manager", "managers", "misc", "internal");

    /** The groups of internal packages, each with the groups that it may use. */
    private static final Map<String, Set<String>> GROUPS = Map.of(
            "actor", Set.of(),
            "storage", Set.of("actor"),
            "durable", Set.of("actor", "storage"),
            "cell", Set.of("actor", "storage", "durable"),
            "readmodel", Set.of("actor", "storage", "durable"),
            "operations", Set.of("actor", "storage", "durable", "cell"),
            "system", Set.of("actor", "storage", "durable", "cell", "readmodel", "operations"));

    /** The clocks and threads, which every group may use. */
    private static final Set<String> FOUNDATION = Set.of("time", "dispatch", "classfile");

    /** A row of the architecture page's table of groups, whose last column has the subpackages. */
    private static final Pattern GROUP_ROW = Pattern.compile("\\| `runtime\\.(\\w+)` \\|.*\\|(.*)\\|");

    private static final Pattern QUOTED = Pattern.compile("`([\\w.]+)`");

    /** Packages and classes that are public for a user that this test can't see, usually another module. */
    private static final Set<String> FOR_OTHER_MODULES = Set.of(
            "dev.casty.runtime.storage.tenure.OtherInstances",
            "dev.casty.runtime.actor.failure.ConstructorArgsCodec",
            "dev.casty.runtime.actor.host",
            "dev.casty.runtime.durable.layout",
            "dev.casty.runtime.storage.backup.StoredBackup",
            "dev.casty.runtime.storage.commit",
            "dev.casty.runtime.storage.request",
            "dev.casty.runtime.storage.readmodel",
            "dev.casty.runtime.durable.spec",
            "dev.casty.runtime.storage.journal.ForwardingJournal",
            "dev.casty.runtime.durable.tracked.OrderMarks",
            "dev.casty.runtime.durable.tracked.edit.Edit",
            "dev.casty.runtime.durable.inspection.OfflineDeletion",
            "dev.casty.runtime.durable.inspection.OfflineEvents",
            "dev.casty.runtime.durable.inspection.OfflineRequests",
            "dev.casty.runtime.durable.inspection.ReservedFields",
            "dev.casty.runtime.durable.inspection.DeadLetterEdit",
            "dev.casty.runtime.durable.inspection.StoredParts",
            "dev.casty.runtime.durable.inspection.StoredState",
            "dev.casty.runtime.durable.effects.stream.StreamProtocol",
            "dev.casty.runtime.durable.effects.stream.EmitterLocator",
            "dev.casty.runtime.durable.effects.stream.EventRequest",
            "dev.casty.runtime.storage.file.offline.StagedJournal",
            "dev.casty.runtime.storage.file.offline.FileJournalStates",
            "dev.casty.runtime.storage.journal.TargetJournalKind",
            "dev.casty.runtime.storage.file.offline.JournalInspection",
            "dev.casty.runtime.storage.file.offline.JournalReport",
            "dev.casty.runtime.storage.journal.ConvertedState",
            "dev.casty.runtime.storage.journal.StateForm",
            "dev.casty.runtime.storage.journal.StateConverter",
            "dev.casty.runtime.storage.journal.StoredStates",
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
                .resideInAPackage("dev.casty.runtime.actor.supervision")
                .should()
                .onlyDependOnClassesThat(resideInAnyPackage(
                                "dev.casty",
                                "dev.casty.annotation",
                                "dev.casty.runtime.actor.supervision",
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
    void everyInternalClassBelongsToAGroup() {
        classes()
                .that()
                .resideInAnyPackage(INTERNALS)
                .should()
                .resideInAnyPackage(packagesOf(GROUPS.keySet()))
                .orShould()
                .resideInAnyPackage(packagesOf(FOUNDATION))
                .check(CLASSES);
    }

    @Test
    void aGroupUsesOnlyTheGroupsBelowIt() {
        GROUPS.forEach((group, used) -> noClasses()
                .that()
                .resideInAnyPackage(packagesOf(Set.of(group)))
                // Has a static factory method, like List.of().
                .and()
                .doNotBelongToAnyOf(HostedSystem.class)
                .should()
                .dependOnClassesThat(resideInAnyPackage(INTERNALS)
                        .and(not(resideInAnyPackage(packagesOf(Set.of(group)))))
                        .and(not(resideInAnyPackage(packagesOf(FOUNDATION))))
                        .and(not(resideInAnyPackage(packagesOf(used)))))
                .check(CLASSES));
    }

    @Test
    void theArchitecturePageListsEveryPackage() throws IOException {
        var listed = Files.readAllLines(Path.of("../docs/architecture.md")).stream()
                .map(GROUP_ROW::matcher)
                .filter(Matcher::matches)
                .flatMap(row -> Stream.concat(
                        Stream.of(row.group(1)),
                        QUOTED.matcher(row.group(2)).results().map(name -> row.group(1) + "." + name.group(1))));
        var actual = CLASSES.getPackage("dev.casty.runtime").getSubpackagesInTree().stream()
                .map(each -> each.getName().substring("dev.casty.runtime.".length()))
                .toList();

        assertThat(listed).containsExactlyInAnyOrderElementsOf(actual);
    }

    private static String[] packagesOf(Set<String> groups) {
        return groups.stream().map(group -> "dev.casty.runtime." + group + "..").toArray(String[]::new);
    }

    @Test
    void mailboxesTimeAndDispatchStandAlone() {
        for (var alone : Set.of("actor.mailbox", "time", "dispatch")) {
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
                .and()
                // These stand in for the JDK's collections, which applications may serialize.
                .resideOutsideOfPackage("dev.casty.runtime.durable.tracked..")
                .should(implement(Serializable.class))
                .check(CLASSES);
    }

    @Test
    void timeAndRandomnessComeOnlyFromThePlatform() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "dev.casty.runtime.actor.ask",
                        "dev.casty.runtime.actor.behavior",
                        "dev.casty.runtime.cell",
                        "dev.casty.runtime.actor.event",
                        "dev.casty.runtime.actor.send",
                        "dev.casty.runtime.cell.spawn",
                        "dev.casty.runtime.actor.timer")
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
                .map(use -> topLevel(use.getTargetClass()))
                .collect(toSet());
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

    /** A cycle counts top-level classes, with everything that is nested in them. */
    @Test
    void noCycleHasMoreThanTwentyInternalClasses() {
        var uses = CLASSES.that(resideInAnyPackage(INTERNALS)).stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .collect(groupingBy(
                        use -> topLevel(use.getOriginClass()),
                        mapping(use -> topLevel(use.getTargetClass()), toSet())));
        uses.get(HostedSystem.class.getName()).remove(HostedLocalSystem.class.getName());
        var reachable = uses.keySet().stream().collect(toMap(each -> each, each -> reachableFrom(each, uses)));

        var cycles = uses.keySet().stream()
                .map(type -> reachable.get(type).stream()
                        .filter(other -> reachable.getOrDefault(other, Set.of()).contains(type))
                        .sorted()
                        .toList())
                .distinct();

        assertThat(cycles).allSatisfy(cycle -> assertThat(cycle).hasSizeLessThanOrEqualTo(20));
    }

    private static Set<String> reachableFrom(String start, Map<String, Set<String>> uses) {
        var found = new HashSet<String>();
        var remaining = new ArrayDeque<>(List.of(start));
        while (!remaining.isEmpty()) {
            uses.getOrDefault(remaining.remove(), Set.of()).stream()
                    .filter(found::add)
                    .forEach(remaining::add);
        }
        return found;
    }

    private static String topLevel(JavaClass type) {
        return type.getBaseComponentType().getName().replaceFirst("\\$.*", "");
    }

    /** Returns the simple names of the top-level classes that call these methods, or refer to them. */
    private static Set<String> callersOf(Class<?> owner, String... methods) {
        return Stream.of(methods)
                .flatMap(name -> {
                    var overloads = CLASSES.get(owner).getMethods().stream()
                            .filter(each -> each.getName().equals(name))
                            .toList();
                    assertThat(overloads).as(name).isNotEmpty();
                    return overloads.stream().flatMap(each -> each.getAccessesToSelf().stream());
                })
                .map(access -> simpleName(access.getOriginOwner()))
                .collect(toSet());
    }

    private static String simpleName(JavaClass type) {
        return topLevel(type).replaceFirst(".*\\.", "");
    }

    @Test
    void onlyATurnBeginsCommitsAndRollsBackAHandler() {
        assertThat(callersOf(DeferredEffects.class, "begin", "end", "endFailed", "discard", "discardAndContinue"))
                .containsOnly("Turn");
        assertThat(callersOf(Persistence.class, "append", "appendBookkeeping", "restoreFields"))
                .containsOnly("Turn");
    }

    @Test
    void anInMemoryActorKnowsItsDurableHalfOnlyThroughInterfaces() {
        var users = CLASSES.that(resideInAPackage("dev.casty.runtime.cell..")).stream()
                .filter(type -> type.getDirectDependenciesFromSelf().stream()
                        .anyMatch(use -> resideInAnyPackage(packagesOf(Set.of("durable", "storage")))
                                .test(use.getTargetClass())))
                .map(ArchitectureTest::simpleName)
                .collect(toSet());

        assertThat(users)
                .containsOnly(
                        "DurableActor",
                        "DurableMessages",
                        "ContextEffects",
                        "CellEffects",
                        "LeaseGate",
                        "StoredSpecs",
                        "CellRepairs",
                        "Environment");
    }

    @Test
    void aTurnHasOnePhaseAndOneWayToUndo() {
        assertThat(callersOf(TurnPhase.class, "after")).containsOnly("Turn");
        assertThat(callersOf(Rollback.class, "of")).containsOnly("Turn");
        assertThat(CLASSES.get(Turn.class).getMethods())
                .filteredOn(method -> method.getModifiers().contains(JavaModifier.PUBLIC))
                .hasSizeLessThanOrEqualTo(25);
    }

    /** Reads the sources too, because bytecode doesn't show the types of a pattern switch as a dependency. */
    @Test
    void aCellTellsTheWaysInApartOnlyWhereMessagesEnter() throws IOException {
        var check = Pattern.compile("(instanceof|case) (RequestMessage|DeliveredMessage|InboxItem|RequestAttempt)");
        var lines = new ArrayList<String>();
        try (var files = Files.list(Path.of("src/main/java/dev/casty/runtime/cell"))) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                lines.addAll(Files.readAllLines(file));
            }
        }

        assertThat(lines).filteredOn(check.asPredicate()).hasSizeBetween(1, 5);
        noClasses()
                .that()
                .resideInAPackage("dev.casty.runtime.cell..")
                .should()
                .accessClassesThat()
                .areAssignableTo(RequestMessage.class)
                .check(CLASSES);
    }

    @Test
    void onlyTheAccountOfUnfinishedWorkAsksWhetherEffectsKeepAnActorBusy() {
        assertThat(callersOf(
                        ActorEffects.class,
                        "needsActor",
                        "hasRunningStages",
                        "owesReplyFromMemory",
                        "mayOweReplyFromMemory"))
                .containsOnly("DurableActor");
        assertThat(callersOf(Durability.class, "has")).containsOnly("UnfinishedWork");
    }

    @Test
    void effectsLeaveTheirCommitsToTheActivation() {
        assertThat(callersOf(EffectHost.class, "commit")).containsOnly("Activation", "RelayCompaction");
        assertThat(callersOf(Activation.class, "isCurrent")).containsOnly("Activation", "ActorEffects");
    }

    @Test
    void onlyTheInboxOffersEffectsToTheirActor() {
        assertThat(callersOf(EffectHost.class, "enqueueFirst")).containsOnly("Inbox");
    }

    @Test
    void onlyCodecsParseTheTextOfAFailure() {
        var parsers = CLASSES.that(resideInAnyPackage(INTERNALS)).stream()
                .flatMap(type -> type.getCodeUnits().stream())
                .filter(code -> calls(code, Throwable.class, "getMessage")
                        && calls(code, String.class, "startsWith|endsWith|contains|indexOf"))
                .map(code -> simpleName(code.getOwner()));

        // Reactivator tests a path, and logs a failure.
        assertThat(parsers).containsOnly("OutcomeCodec", "Reactivator");
    }

    @Test
    void onlyAClusterDecodesTheRejectionOfADelivery() {
        assertThat(callersOf(OutcomeCodec.class, "decode")).isEmpty();
    }

    private static boolean calls(JavaCodeUnit code, Class<?> owner, String names) {
        return code.getMethodCallsFromSelf().stream()
                .anyMatch(call -> call.getTargetOwner().isAssignableTo(owner)
                        && call.getName().matches(names));
    }
}
