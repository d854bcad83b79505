package dev.casty.cluster.replicated.keys;

import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.shard.ShardedName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** A difference between a node's {@code keyedScope} and that of its peers or of the stored states. */
record ScopeProblem(String text, boolean makesUnready) {

    /**
     * Returns the problems of one node. It is unready only if another scope has more states than its own. Otherwise the
     * few states that a misconfigured node has created would make all correct nodes unready, even after its repair.
     * That scope must also be a peer's {@code keyedScope}, or needed here, because actors with names may have any scope.
     *
     * @param own the scopes that this node uses for keyed actors, of which {@code configured} is one
     * @param states the number of keyed states on this node, by scope
     * @param peers the members with another {@code keyedScope}
     * @param isNeeded whether this node addresses a class by key that has states in a scope
     */
    static List<ScopeProblem> findAll(
            ShardedName configured,
            Set<ShardedName> own,
            Map<ShardedName, Long> states,
            Map<Peer, ScopeAnnouncement> peers,
            Predicate<ShardedName> isNeeded) {
        var totals = new HashMap<>(states);
        var nodes = new TreeMap<String, Set<String>>();
        peers.forEach((peer, announced) -> {
            nodes.computeIfAbsent(announced.scope().scopeText(), _ -> new TreeSet<>())
                    .add(String.valueOf(peer.address()));
            if (announced.states() != null) {
                announced.states().forEach((scope, count) -> totals.merge(scope, count, Long::sum));
            }
        });
        long reachable =
                own.stream().mapToLong(each -> totals.getOrDefault(each, 0L)).sum();
        var problems = new ArrayList<ScopeProblem>();
        totals.entrySet().stream()
                .filter(each -> !own.contains(each.getKey()))
                .max(Map.Entry.<ShardedName, Long>comparingByValue()
                        .thenComparing(
                                Comparator.comparing(each -> each.getKey().key())))
                .ifPresent(most -> {
                    var scope = most.getKey();
                    boolean isKeyedScope = nodes.containsKey(scope.scopeText()) || isNeeded.test(scope);
                    problems.add(ofStates(configured, scope, most.getValue() > reachable, isKeyedScope));
                });
        nodes.forEach((scope, addresses) -> problems.add(new ScopeProblem(
                "the nodes " + addresses + " have the keyedScope " + scope + ", but this node has "
                        + configured.scopeText() + ", so they can't share keyed actors. Give all nodes the same one",
                false)));
        return problems;
    }

    private static ScopeProblem ofStates(
            ShardedName configured, ShardedName stored, boolean areMost, boolean isKeyedScope) {
        var text = " keyed states are stored with " + stored.scopeText() + ", but this node's keyedScope is "
                + configured.scopeText() + ", so its asks to those actors fail. ";
        return areMost
                ? new ScopeProblem("the" + text + stored.keyedScopeAdvice(), isKeyedScope)
                : new ScopeProblem("some" + text + "A node with another keyedScope has created them", false);
    }
}
