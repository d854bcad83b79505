package dev.casty.tests.guarantees.oracle;

import static java.util.stream.Collectors.groupingBy;

import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.trace.Observation;
import dev.casty.tests.guarantees.trace.Observation.Attempt;
import dev.casty.tests.guarantees.trace.Observation.Called;
import dev.casty.tests.guarantees.trace.Observation.Effect;
import dev.casty.tests.guarantees.trace.Observation.Released;
import dev.casty.tests.guarantees.trace.Observation.Result;
import dev.casty.tests.guarantees.trace.Observation.Rewound;
import dev.casty.tests.guarantees.trace.Observation.Snapshot;
import dev.casty.tests.guarantees.trace.Trace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Works out which handler attempts and database transactions were committed (rules 1, 8 and 10).
 *
 * <p>Handlers run speculatively, so an attempt proves nothing by itself. The attempts of one incarnation form a tree, of
 * which exactly one path is committed. Three things identify that path: the actor's last snapshot, output that was
 * released, and the fact that an incarnation can only end in an attempt that deletes it. An attempt that these leave
 * undecided is neither {@linkplain #isCommitted committed} nor {@linkplain #isLost lost}, and no check relies on it.
 */
final class Commits {
    private final List<Rewound> rewinds;
    /** The attempts that changed a state, except those that a rewind of the storage has undone. */
    private final Map<Integer, Attempt> attempts = new TreeMap<>();

    private final Map<Integer, Attempt> recorded = new HashMap<>();
    private final Map<Integer, Integer> roots = new HashMap<>();
    private final Map<String, Snapshot> snapshots = new TreeMap<>();
    /** The attempts whose output was released, each with the violation that its loss would be. */
    private final Map<Integer, Kind> released = new TreeMap<>();

    private final Set<Integer> committed = new HashSet<>();
    private final Set<Integer> possible = new HashSet<>();
    private final List<Violation> violations = new ArrayList<>();

    Commits(Trace trace, Map<Integer, Effect> effects) {
        rewinds = trace.all(Rewound.class);
        trace.all(Snapshot.class).forEach(each -> snapshots.put(each.actor(), each));
        trace.all(Attempt.class).forEach(each -> recorded.put(each.id(), each));
        recorded.values().stream()
                .filter(each -> each.changesState() && !isUndone(each))
                .forEach(each -> attempts.put(each.id(), each));
        attempts.values().forEach(each -> roots.put(each.id(), roots.getOrDefault(each.parent(), each.id())));
        trace.all(Observation.TransactionCommitted.class).stream()
                .filter(each -> !isUndone(each))
                .forEach(each -> committed.add(each.transaction()));
        collectReleases(trace, effects);
        attempts.values().stream()
                .collect(groupingBy(each -> roots.get(each.id())))
                .values()
                .forEach(this::resolve);
        snapshots.values().forEach(this::checkContents);
    }

    boolean isCommitted(int attempt) {
        return committed.contains(attempt);
    }

    /** Whether the attempt certainly left no trace in storage. One that never ended is lost, or still running. */
    boolean isLost(int attempt) {
        return !committed.contains(attempt) && !possible.contains(attempt);
    }

    /** Returns the same number for all attempts of an incarnation. */
    int incarnation(int attempt) {
        return roots.getOrDefault(attempt, 0);
    }

    /** Returns the committed attempts of each incarnation, in their order. */
    List<List<Attempt>> incarnations() {
        var paths = new TreeMap<Integer, List<Attempt>>();
        attempts.values().stream()
                .filter(each -> isCommitted(each.id()))
                .forEach(each -> paths.computeIfAbsent(incarnation(each.id()), _ -> new ArrayList<>())
                        .add(each));
        return List.copyOf(paths.values());
    }

    /** Returns the contradictions. If there are any, the other results are unreliable. */
    List<Violation> violations() {
        return violations;
    }

    private boolean isUndone(Attempt attempt) {
        return rewinds.stream()
                .anyMatch(each -> covers(each, attempt) && each.backup() < attempt.id() && attempt.id() < each.id());
    }

    private boolean isUndone(Observation.TransactionCommitted commit) {
        return rewinds.stream()
                .anyMatch(each -> each.actor().isEmpty() && each.backup() < commit.id() && commit.id() < each.id());
    }

    private static boolean covers(Rewound rewind, Attempt attempt) {
        return rewind.actor().isEmpty() || rewind.actor().equals(attempt.actor());
    }

    private void collectReleases(Trace trace, Map<Integer, Effect> effects) {
        for (var each : trace.observations()) {
            switch (each) {
                case Released output -> release(output.attempt(), each.id(), Kind.COMMITTED_CHANGE_LOST);
                case Observation.Resolved result -> release(result.reply(), each.id(), Kind.COMMITTED_CHANGE_LOST);
                case Observation.Answered answer -> release(answer.reply(), each.id(), Kind.COMMITTED_CHANGE_LOST);
                case Called call -> release(effects.get(call.effect()).origin(), each.id(), Kind.EFFECT_WITHOUT_COMMIT);
                case Attempt attempt
                when attempt.effect() != 0 -> {
                    var effect = effects.get(attempt.effect());
                    if ((effect.isDelivery() || effect.isInMemory())
                            && !effect.sender().equals(effect.receiver())) {
                        release(effect.origin(), each.id(), Kind.EFFECT_WITHOUT_COMMIT);
                    }
                }
                default -> {}
            }
        }
    }

    /** Output that appeared after a backup doesn't prove that the attempt is in that backup. */
    private void release(int id, int seen, Kind ifLost) {
        var attempt = recorded.get(id);
        if (attempt == null) {
            return;
        } else if (!attempt.changesState()) {
            violations.add(
                    Violation.of(Kind.EFFECT_WITHOUT_COMMIT, "output of the rolled-back %s was released", attempt));
        } else if (rewinds.stream()
                .noneMatch(each -> covers(each, attempt) && id < each.id() && each.backup() < seen)) {
            released.putIfAbsent(id, ifLost);
        }
    }

    /** Decides about the attempts of one incarnation, which are in ascending order. */
    private void resolve(List<Attempt> tree) {
        var root = tree.getFirst();
        var snapshot = snapshots.get(root.actor());
        int readAt = snapshot == null ? 0 : snapshot.id();
        boolean isCurrent = snapshot != null && incarnation(snapshot.head()) == root.id();
        var proven =
                tree.stream().filter(each -> released.containsKey(each.id())).toList();
        int tip = isCurrent ? snapshot.head() : 0;
        for (var each : proven) {
            tip = each.id() > tip && (!isCurrent || each.id() > readAt) ? each.id() : tip;
        }
        var path = path(tip);
        committed.addAll(path);
        if (root.parent() != 0 && tip != 0) {
            reportMissingParent(root.parent(), root);
        }
        proven.stream().filter(each -> !path.contains(each.id())).findFirst().ifPresent(each -> lost(each, snapshot));
        tree.stream()
                .filter(each -> each.deletes() && path.contains(each.id()))
                .filter(each -> isCurrent && each.id() < readAt || path.stream().anyMatch(later -> later > each.id()))
                .forEach(each ->
                        violations.add(Violation.of(Kind.DELETED_STATE_RETURNS, "the state outlived %s", each)));
        tree.stream().filter(each -> each.id() > readAt).forEach(this::markPossible);
        if (!isCurrent && root.id() < readAt) {
            resolveEnded(tree, tip, snapshot);
        }
    }

    /** The incarnation is gone, so either it was never committed, or one of its deletions was. */
    private void resolveEnded(List<Attempt> tree, int tip, Snapshot snapshot) {
        var endings = tree.stream()
                .filter(Attempt::deletes)
                .map(each -> path(each.id()))
                .filter(each -> tip == 0 || each.contains(tip))
                .toList();
        endings.forEach(possible::addAll);
        if (tip != 0 && endings.isEmpty()) {
            lost(attempts.get(tip), snapshot);
        } else if (tip != 0 && endings.size() == 1) {
            committed.addAll(endings.getFirst());
        }
    }

    private void lost(Attempt attempt, Snapshot snapshot) {
        var kind = attempt.deletes() ? Kind.DELETED_STATE_RETURNS : released.get(attempt.id());
        violations.add(Violation.of(kind, "output of %s was released, but it did not lead to %s", attempt, snapshot));
    }

    private void reportMissingParent(int parent, Object child) {
        var missing = recorded.get(parent);
        var kind = missing != null && missing.changesState() ? Kind.LOST_STATE_SURVIVES : Kind.PARTIAL_STATE;
        violations.add(Violation.of(kind, "%s builds on the undone %s", child, missing));
    }

    private void checkContents(Snapshot snapshot) {
        if (snapshot.head() != 0 && !attempts.containsKey(snapshot.head())) {
            reportMissingParent(snapshot.head(), snapshot);
            return;
        }
        var expected = path(snapshot.head()).stream()
                .sorted(Comparator.naturalOrder())
                .map(attempts::get)
                .filter(each -> each.result() == Result.HANDLED)
                .flatMap(each -> each.commands().stream()
                        .filter(Command.Change.class::isInstance)
                        .map(_ -> each.id()))
                .toList();
        if (violations.isEmpty() && !expected.equals(snapshot.changes())) {
            violations.add(Violation.of(Kind.PARTIAL_STATE, "expected the changes %s in %s", expected, snapshot));
        }
    }

    private void markPossible(Attempt tip) {
        var each = tip;
        while (each != null && possible.add(each.id())) {
            each = attempts.get(each.parent());
        }
    }

    /** Returns the attempt and its ancestors. */
    private Set<Integer> path(int tip) {
        var path = new HashSet<Integer>();
        for (var each = attempts.get(tip); each != null; each = attempts.get(each.parent())) {
            path.add(each.id());
        }
        return path;
    }
}
