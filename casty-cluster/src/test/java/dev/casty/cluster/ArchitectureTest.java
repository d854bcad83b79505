package dev.casty.cluster;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMembers;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.ownership.ShardAssignment;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.transport.Lane;
import dev.casty.depth.Slow;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Enforces the allowed dependencies between the cluster's packages. */
@Slow
class ArchitectureTest {
    private static final String ROOT = "dev.casty.cluster";

    /** The public API. */
    private static final String API = "api";

    /** The packages that each package depends on. */
    private static final Map<String, Set<String>> DEPENDENCIES = Map.ofEntries(
            // The core.
            entry("authority", Set.of()),
            entry("certificates", Set.of()),
            entry("session", Set.of()),
            entry(API, Set.of("authority")),
            entry("membership", Set.of(API)),
            entry("transport", Set.of(API, "membership")),
            entry("wire", Set.of(API, "membership")),
            entry("previous", Set.of("wire")),
            entry("failure", Set.of(API, "wire")),
            entry("lease", Set.of("authority", "transport", "wire")),
            entry("shard", Set.of(API, "wire")),
            entry("transport.handshake", Set.of(API, "membership", "transport")),
            entry("transport.tls", Set.of("certificates", "transport")),
            entry("view", Set.of(API, "membership", "transport", "wire")),
            entry("link", Set.of(API, "membership", "previous", "session", "transport", "view", "wire")),
            entry("placement", Set.of(API, "shard", "wire")),
            entry("ownership", Set.of(API, "authority", "lease", "placement", "shard", "transport", "wire")),
            entry("storage", Set.of(API, "membership", "view", "wire")),
            entry("transport.netty", Set.of(API, "membership", "transport", "transport.handshake", "transport.tls")),
            entry("messaging", Set.of(API, "failure", "link", "membership", "shard", "transport", "wire")),
            entry("routing", Set.of(API, "link", "membership", "messaging", "shard", "transport", "wire")),
            entry("directory", Set.of(API, "link", "membership", "messaging", "routing", "transport", "view", "wire")),
            entry(
                    "hosting",
                    Set.of(
                            API,
                            "link",
                            "membership",
                            "messaging",
                            "ownership",
                            "routing",
                            "shard",
                            "storage",
                            "transport",
                            "wire")),
            entry("wakeup", Set.of(API, "hosting", "ownership", "shard", "transport")),
            entry(
                    "sharding",
                    Set.of(
                            API,
                            "hosting",
                            "lease",
                            "link",
                            "membership",
                            "messaging",
                            "ownership",
                            "placement",
                            "routing",
                            "shard",
                            "storage",
                            "transport",
                            "view",
                            "wakeup",
                            "wire")),
            // The part for a shared journal.
            entry("sharedjournal.identity", Set.of("authority", "certificates")),
            entry(
                    "sharedjournal.admission",
                    Set.of(API, "authority", "lease", "membership", "ownership", "transport", "wire")),
            entry(
                    "sharedjournal",
                    Set.of(
                            "authority",
                            "hosting",
                            "lease",
                            "membership",
                            "ownership",
                            "routing",
                            "shard",
                            "sharding",
                            "storage",
                            "transport",
                            "wakeup")),
            // The part for replicas.
            entry("replicated.versions", Set.of("wire")),
            entry("replicated.quorum", Set.of("shard", "transport", "wire")),
            entry(
                    "replicated.ownership",
                    Set.of("authority", "lease", "ownership", "placement", "replicated.quorum", "shard", "transport")),
            entry("replicated.paxos", Set.of(API, "authority", "storage", "transport", "wire")),
            entry(
                    "replicated.journal",
                    Set.of("authority", "hosting", "lease", "replicated.versions", "shard", "transport")),
            entry(
                    "replicated.keys",
                    Set.of("hosting", "link", "membership", "routing", "shard", "storage", "transport", "wire")),
            entry(
                    "replicated.coordination",
                    Set.of(
                            API,
                            "authority",
                            "membership",
                            "ownership",
                            "placement",
                            "replicated.journal",
                            "replicated.paxos",
                            "storage",
                            "transport",
                            "wire")),
            entry(
                    "replicated.eventual",
                    Set.of(
                            API,
                            "hosting",
                            "link",
                            "membership",
                            "previous",
                            "replicated.journal",
                            "replicated.versions",
                            "routing",
                            "shard",
                            "storage",
                            "transport",
                            "view",
                            "wire")),
            entry(
                    "replicated",
                    Set.of(
                            API,
                            "authority",
                            "hosting",
                            "lease",
                            "link",
                            "membership",
                            "ownership",
                            "replicated.coordination",
                            "replicated.eventual",
                            "replicated.journal",
                            "replicated.keys",
                            "replicated.ownership",
                            "replicated.paxos",
                            "replicated.quorum",
                            "shard",
                            "sharding",
                            "storage",
                            "transport",
                            "view",
                            "wire")),
            // The conversions and repairs of stopped clusters.
            entry(
                    "offline",
                    Set.of(
                            "authority",
                            "directory",
                            "hosting",
                            "messaging",
                            "ownership",
                            "replicated.eventual",
                            "replicated.journal",
                            "replicated.paxos",
                            "replicated.quorum",
                            "replicated.versions",
                            "routing",
                            "shard",
                            "sharedjournal",
                            "sharedjournal.admission",
                            "storage",
                            "wire")));

    /** The only package that may depend on all others. */
    private static final String WIRING = "node";

    /** The entry points for starting nodes, which are the only classes that may depend on the wiring. */
    private static final DescribedPredicate<JavaClass> ENTRY_POINTS =
            belongToAnyOf(ClusterSystem.class, DevelopmentCluster.class);

    private static final DescribedPredicate<JavaClass> SHARED_JOURNAL = resideInAPackage(ROOT + ".sharedjournal..");

    private static final DescribedPredicate<JavaClass> REPLICATED = resideInAPackage(ROOT + ".replicated..");

    /**
     * What every cluster uses. The wiring chooses between the two parts, and the offline tools convert between them.
     */
    private static final DescribedPredicate<JavaClass> CORE = not(SHARED_JOURNAL
            .or(REPLICATED)
            .or(resideInAPackage(ROOT + "." + WIRING))
            .or(resideInAPackage(ROOT + ".offline"))
            .or(ENTRY_POINTS));

    /** The wiring that a keyed ask passes on its way to a shared journal, and the classes that create it. */
    private static final DescribedPredicate<JavaClass> WIRING_OF_AN_ASK = DescribedPredicate.describe(
            "pass on a keyed ask",
            type -> type.getName()
                    .matches(
                            ".*\\.node\\.(NodeComponents|ClusterKeyedActors|ClusterHost|ItemDispatcher|PeerEventDispatcher)(\\$.*)?"));

    private static final DescribedPredicate<JavaClass> WITHOUT_REPLICAS =
            CORE.or(SHARED_JOURNAL).or(WIRING_OF_AN_ASK);

    /** The stored and wire formats that are the same for all kinds of storage, and so have fields for replicas. */
    private static final DescribedPredicate<JavaClass> COMMON_FORMATS =
            belongToAnyOf(Shard.class, ShardedName.class, ShardAssignment.class, ItemKind.class, Lane.class);

    private static final String REPLICATION_TERMS = "(?i).*(replica|quorum|paxos).*";

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages(ROOT);

    private static boolean isOurs(JavaClass type) {
        return type.getPackageName().equals(ROOT) || type.getPackageName().startsWith(ROOT + ".");
    }

    private static String packageOf(JavaClass type) {
        return type.getPackageName().equals(ROOT) ? API : type.getPackageName().substring(ROOT.length() + 1);
    }

    @Test
    void eachPackageHasExactlyItsDeclaredDependencies() {
        var seen = new TreeMap<String, Set<String>>();
        for (var type : CLASSES) {
            if (!ENTRY_POINTS.test(type) && !packageOf(type).equals(WIRING)) {
                var others = seen.computeIfAbsent(packageOf(type), _ -> new TreeSet<>());
                type.getDirectDependenciesFromSelf().stream()
                        .map(each -> each.getTargetClass().getBaseComponentType())
                        .filter(ArchitectureTest::isOurs)
                        .map(ArchitectureTest::packageOf)
                        .filter(each -> !each.equals(packageOf(type)))
                        .forEach(others::add);
            }
        }
        assertThat(seen).containsExactlyInAnyOrderEntriesOf(DEPENDENCIES);
    }

    @Test
    void packagesAreFreeOfCycles() {
        slices().assignedFrom(new SliceAssignment() {
                    @Override
                    public SliceIdentifier getIdentifierOf(JavaClass type) {
                        return isOurs(type) ? SliceIdentifier.of(packageOf(type)) : SliceIdentifier.ignore();
                    }

                    @Override
                    public String getDescription() {
                        return "the packages of the cluster";
                    }
                })
                .should()
                .beFreeOfCycles()
                .ignoreDependency(ENTRY_POINTS, alwaysTrue())
                .check(CLASSES);
    }

    @Test
    void topLevelClassNamesAreUnique() {
        var names = CLASSES.stream()
                .filter(each -> each.isTopLevelClass() && !each.getSimpleName().equals("package-info"))
                .collect(Collectors.groupingBy(JavaClass::getSimpleName, TreeMap::new, Collectors.counting()));
        assertThat(names).allSatisfy((name, count) -> assertThat(count).as(name).isOne());
    }

    @Test
    void theCoreDependsOnNeitherPart() {
        noClasses()
                .that(CORE)
                .should()
                .dependOnClassesThat(SHARED_JOURNAL.or(REPLICATED))
                .check(CLASSES);
    }

    @Test
    void thePartsDoNotDependOnEachOther() {
        noClasses()
                .that(SHARED_JOURNAL)
                .should()
                .dependOnClassesThat(REPLICATED)
                .check(CLASSES);
        noClasses()
                .that(REPLICATED)
                .should()
                .dependOnClassesThat(SHARED_JOURNAL)
                .check(CLASSES);
    }

    @Test
    void theWiringOfAnAskDoesNotDependOnReplicas() {
        noClasses()
                .that(WIRING_OF_AN_ASK)
                .should()
                .dependOnClassesThat(REPLICATED)
                .check(CLASSES);
    }

    /** The names of the public API can't change, and {@code QuorumUnavailableException} serves both parts. */
    @Test
    void onlyTheReplicatedPartHasNamesFromReplication() {
        var internal = WITHOUT_REPLICAS.and(not(resideInAPackage(ROOT)));
        noClasses().that(internal).should().haveNameMatching(REPLICATION_TERMS).check(CLASSES);
        noMembers()
                .that()
                .areDeclaredInClassesThat(internal.and(not(COMMON_FORMATS)))
                .and()
                .doNotHaveName("QUORUM_UNAVAILABLE")
                .should()
                .haveNameMatching(REPLICATION_TERMS)
                .check(CLASSES);
    }
}
