package dev.casty.cluster.node;

import dev.casty.Health;
import dev.casty.cluster.link.MemberRoles;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.spi.ActorType;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.Measure;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** Compares the roles that the application's classes need with those that the members have. Thread-safe. */
final class RoleCoverage {
    private static final Measure NODES =
            Measure.level("casty.cluster.role.nodes", "nodes", "Members that have a role, as this node sees them.");

    private final MemberRoles roles;
    private final InstantSource clock;

    /** The names of the classes that need each role. */
    private final SortedMap<String, SortedSet<String>> needed = new TreeMap<>();

    private final Map<String, Instant> missingSince = new ConcurrentHashMap<>();

    RoleCoverage(MemberRoles roles, TypeIndex types, InstantSource clock) {
        this.roles = roles;
        this.clock = clock;
        needed.put(ActorType.MAIN_ROLE, new TreeSet<>());
        for (var each : types.all().values()) {
            if (!each.role().equals(ActorType.MAIN_ROLE)) {
                needed.computeIfAbsent(each.role(), _ -> new TreeSet<>()).add(each.name());
            }
        }
    }

    List<Health.Reason> warnings() {
        var warnings = new ArrayList<Health.Reason>();
        needed.forEach((role, classes) -> {
            if (roles.view().members().stream().anyMatch(each -> roles.mayHave(each, role))) {
                missingSince.remove(role);
            } else {
                var affected = classes.isEmpty() ? "actors without a role" : "the actors of " + classes;
                warnings.add(Health.Reason.warning(
                        "no member has the role " + role + ", so asks to " + affected
                                + " fail, and deliveries and calls wait. Start a node with that role",
                        missingSince.computeIfAbsent(role, _ -> clock.instant())));
            }
        });
        return warnings;
    }

    List<Figure> figures() {
        var all = new TreeSet<>(needed.keySet());
        roles.view().members().forEach(each -> roles.of(each).ifPresent(all::addAll));
        return all.stream()
                .map(each -> NODES.of("role", each, roles.membersWith(each).size()))
                .toList();
    }
}
