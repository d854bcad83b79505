package dev.casty.cluster.node;

import dev.casty.Health.Reason;
import dev.casty.cluster.link.Capabilities;
import dev.casty.cluster.link.Capability;
import dev.casty.cluster.link.Negotiation;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.view.MembershipView;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the members whose version of Casty lacks a feature that this node uses. Thread-safe.
 *
 * <p>The feature stays available, because nothing is lost: such a member rejects the messages and states that it would
 * misread, and the work resumes once the actor is on an upgraded node. Failing the handler instead would interrupt every
 * actor that uses the feature, for the whole upgrade.
 */
final class MixedVersions {
    private static final Logger LOG = LoggerFactory.getLogger(MixedVersions.class);

    private final MembershipView view;
    private final Negotiation negotiation;
    private final Peer self;
    private final LongSupplier wallMillis;

    /** When this node first relied on each capability of its peers. */
    private final Map<Need, Instant> needs = new ConcurrentHashMap<>();

    /** Confined to the event loop. */
    private List<String> logged = List.of();

    private enum Need {
        LOST_COMMITS(
                Capability.LOST_COMMITS,
                "does not detect lost commits. Restart those nodes after a failover or restore of the database"),
        CALLS_AND_EVENTS(
                Capability.CALLS_AND_EVENTS,
                waiting("calls, once requests, events, tombstones and stashed deliveries")),
        ROLES(
                Capability.ROLES,
                "has no roles, so it may place actors and states on the wrong nodes, where they are rejected. Upgrade"
                        + " or stop those nodes"),
        DELIVERY_TERMS(
                Capability.DELIVERY_TERMS, waiting("compensate, deliverToExisting and calls without a deadline"));

        final Capability capability;
        final String consequence;

        Need(Capability capability, String consequence) {
            this.capability = capability;
            this.consequence = consequence;
        }

        private static String waiting(String features) {
            return "lacks " + features + ", which this node uses. Actors that need them wait while they are on those"
                    + " nodes. Finish the upgrade, or let that work end before you roll back";
        }
    }

    MixedVersions(
            MembershipView view, Negotiation negotiation, Peer self, boolean sharesJournal, LongSupplier wallMillis) {
        this.view = view;
        this.negotiation = negotiation;
        this.self = self;
        this.wallMillis = wallMillis;
        if (sharesJournal) {
            add(Need.LOST_COMMITS);
        }
        if (!negotiation.ownRoles().equals(Capabilities.ONLY_MAIN)) {
            add(Need.ROLES);
        }
    }


    private void add(Need need) {
        if (!needs.containsKey(need)) {
            needs.putIfAbsent(need, Instant.ofEpochMilli(wallMillis.getAsLong()));
        }
    }

    /** Returns the newest protocol version of each member by its id, except for those that have yet to announce it. */
    SortedMap<String, Integer> protocols() {
        var versions = new TreeMap<String, Integer>();
        announced().forEach((member, capabilities) -> versions.put(member, capabilities.version()));
        versions.put(MembershipView.idOf(self), negotiation.ownVersion());
        return versions;
    }

    private SortedMap<String, Capabilities> announced() {
        var all = new TreeMap<String, Capabilities>();
        for (var member : view.members()) {
            negotiation.of(member).ifPresent(each -> all.put(MembershipView.idOf(member), each));
        }
        return all;
    }

    /** Returns a warning for each feature in use that some member lacks. */
    List<Reason> warnings() {
        return gaps().entrySet().stream()
                .map(each -> Reason.warning(each.getKey(), each.getValue()))
                .toList();
    }

    /** Returns the text of each warning, and since when this node has used the feature. */
    private Map<String, Instant> gaps() {
        var gaps = new LinkedHashMap<String, Instant>();
        var members = announced();
        new TreeMap<>(needs).forEach((need, since) -> {
            var lacking = members.entrySet().stream()
                    .filter(each -> !each.getValue().has(need.capability))
                    .map(Map.Entry::getKey)
                    .toList();
            if (!lacking.isEmpty()) {
                gaps.put("the version of Casty on " + lacking + " " + need.consequence, since);
            }
        });
        return gaps;
    }

    /** Logs the warnings that are new. Called periodically on the event loop. */
    void logChanges() {
        var current = List.copyOf(gaps().keySet());
        current.stream()
                .filter(each -> !logged.contains(each))
                .forEach(each -> LOG.warn("{} is in a mixed cluster: {}", self.address(), each));
        logged = current;
    }
}
