package dev.casty.tests.sagachanges;

import dev.casty.saga.StepId;
import dev.casty.saga.StepInterceptor;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Holds each saga after a number of moves. A move is a step, an undo method, the call of either, or an approval. */
final class Gate implements StepInterceptor {
    private final Map<String, Integer> allowed = new HashMap<>();
    private final Map<String, Set<String>> made = new HashMap<>();

    void allow(String saga, int moves) {
        allowed.merge(saga, moves, Integer::sum);
    }

    boolean lets(String saga, String move) {
        var moves = made.computeIfAbsent(saga, _ -> new HashSet<>());
        return moves.contains(move) || (moves.size() < allowed.getOrDefault(saga, 0) && moves.add(move));
    }

    @Override
    public void before(StepId id, boolean isUndo) {
        if (!lets(id.saga(), (isUndo ? "undo " : "") + id.step())) {
            throw new IllegalStateException("held");
        }
    }
}
