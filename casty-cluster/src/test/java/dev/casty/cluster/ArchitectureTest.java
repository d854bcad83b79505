package dev.casty.cluster;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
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
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Enforces the allowed dependencies between the cluster's packages. */
class ArchitectureTest {
    private static final String ROOT = "dev.casty.cluster";

    /** The public API. */
    private static final String API = "api";

    /** The packages that each package depends on. */
    private static final Map<String, Set<String>> DEPENDENCIES = Map.ofEntries(
            // Independent packages.
            entry("placement", Set.of()),
            entry("session", Set.of()),
            entry("authority", Set.of()),
            entry("certificates", Set.of()),
            entry("identity", Set.of("authority", "certificates")),
            entry(API, Set.of("authority", "placement")),
            // Membership and networking.
            entry("membership", Set.of(API, "placement")),
            entry("wire", Set.of(API, "membership")),
            entry("failure", Set.of(API, "wire")),
            entry("transport", Set.of(API, "membership")),
            entry("transport.handshake", Set.of(API, "membership", "transport")),
            entry("transport.tls", Set.of("transport")),
            entry("transport.netty", Set.of(API, "membership", "transport", "transport.handshake", "transport.tls")),
            entry("view", Set.of(API, "membership", "transport", "wire")),
            entry("link", Set.of(API, "membership", "session", "transport", "view", "wire")),
            // Replication and shard ownership.
            entry("versions", Set.of("wire")),
            entry("quorum", Set.of(API, "placement", "transport", "wire")),
            entry("authority.paxos", Set.of(API, "authority", "transport", "wire")),
            entry("lease", Set.of("authority", "transport", "wire")),
            entry("ownership", Set.of(API, "authority", "lease", "quorum", "transport", "wire")),
            entry("admission", Set.of(API, "authority", "lease", "membership", "ownership", "transport", "wire")),
            entry(
                    "storage",
                    Set.of(API, "authority", "authority.paxos", "lease", "membership", "transport", "view", "wire")),
            entry(
                    "coordination",
                    Set.of(
                            API,
                            "authority",
                            "authority.paxos",
                            "membership",
                            "ownership",
                            "storage",
                            "transport",
                            "wire")),
            // Messaging between actors.
            entry(
                    "messaging",
                    Set.of(API, "failure", "link", "membership", "placement", "quorum", "transport", "wire")),
            entry(
                    "routing",
                    Set.of(API, "link", "membership", "messaging", "placement", "quorum", "transport", "wire")),
            entry(
                    "directory",
                    Set.of(
                            API,
                            "link",
                            "membership",
                            "messaging",
                            "placement",
                            "routing",
                            "transport",
                            "view",
                            "wire")),
            // Replicated actors.
            entry(
                    "hosting",
                    Set.of(
                            API,
                            "link",
                            "membership",
                            "messaging",
                            "ownership",
                            "quorum",
                            "routing",
                            "storage",
                            "transport",
                            "versions",
                            "wire")),
            entry(
                    "eventual",
                    Set.of(
                            API,
                            "hosting",
                            "link",
                            "membership",
                            "messaging",
                            "quorum",
                            "routing",
                            "storage",
                            "transport",
                            "versions",
                            "view",
                            "wire")),
            entry(
                    "sharedjournal",
                    Set.of(
                            "authority",
                            "authority.paxos",
                            "hosting",
                            "lease",
                            "membership",
                            "ownership",
                            "quorum",
                            "routing",
                            "sharding",
                            "storage",
                            "transport",
                            "wakeup")),
            entry("keys", Set.of("hosting", "link", "membership", "quorum", "routing", "storage", "transport", "wire")),
            entry("wakeup", Set.of(API, "hosting", "ownership", "quorum", "transport")),
            entry(
                    "offline",
                    Set.of(
                            "admission",
                            "authority",
                            "authority.paxos",
                            "directory",
                            "eventual",
                            "hosting",
                            "ownership",
                            "quorum",
                            "routing",
                            "storage",
                            "versions",
                            "wire")),
            entry(
                    "replicated",
                    Set.of(
                            API,
                            "authority",
                            "authority.paxos",
                            "coordination",
                            "eventual",
                            "hosting",
                            "keys",
                            "lease",
                            "link",
                            "membership",
                            "ownership",
                            "quorum",
                            "replicated.ownership",
                            "routing",
                            "sharding",
                            "storage",
                            "transport",
                            "view",
                            "wakeup")),
            entry("replicated.ownership", Set.of("authority", "lease", "ownership", "quorum", "transport")),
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
                            "quorum",
                            "routing",
                            "storage",
                            "transport",
                            "view",
                            "wakeup",
                            "wire")));

    /** The only package that may depend on all others. */
    private static final String WIRING = "node";

    /** The entry points for starting nodes, which are the only classes that may depend on the wiring. */
    private static final DescribedPredicate<JavaClass> ENTRY_POINTS =
            belongToAnyOf(ClusterSystem.class, DevelopmentCluster.class);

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
                var others = seen.computeIfAbsent(packageOf(type), any -> new TreeSet<>());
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
}
