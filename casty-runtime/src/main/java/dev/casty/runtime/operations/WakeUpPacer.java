package dev.casty.runtime.operations;

import dev.casty.runtime.cell.budget.MemoryBudget;
import dev.casty.runtime.durable.inspection.ReadWindow;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Wakes a backlog of due actors, as after a downtime, no faster than the {@link MemoryBudget} admits them.
 *
 * <p>A wake-up reads the state before the budget learns of the actor, so large states are woken a few at a time. Their
 * size is estimated from a sample, whose reads also wait behind those of the previous group. Used by one poller, which
 * wakes one batch at a time.
 */
record WakeUpPacer(ActorAccess actors, AsyncSteps steps, Consumer<String> wake) {
    /** The stored states of one group take at most this fraction of the budget. */
    private static final int GROUPS_PER_BUDGET = 16;

    private static final int SAMPLE_SIZE = 4;
    private static final long CHECK_MILLIS = 10;

    private record DueActor(String key, String path) {}

    /** Wakes the actors with these journal keys. The next batch must wait for the returned future. */
    CompletableFuture<?> wakeAll(List<String> keys) {
        var absent = new ArrayDeque<DueActor>();
        for (var key : keys) {
            var path = keys.size() > SAMPLE_SIZE ? actors.states().pathOfKey(key) : null;
            if (path == null || actors.cell(path) != null) {
                wake.accept(key);
            } else {
                absent.add(new DueActor(key, path));
            }
        }
        return absent.isEmpty()
                ? CompletableFuture.completedFuture(true)
                : steps.repeat(CHECK_MILLIS, () -> wakeGroup(absent));
    }

    /** Returns whether any actors are left. */
    private CompletableFuture<Boolean> wakeGroup(Deque<DueActor> due) {
        var budget = actors.environment().memoryBudget();
        return averageBytes(List.copyOf(due))
                .thenCompose(bytes -> awaitEarlierActivations(budget).thenApply(_ -> {
                    long size = Math.max(1, budget.limitBytes() / GROUPS_PER_BUDGET / Math.max(1, bytes));
                    for (long woken = 0; woken < size && !due.isEmpty(); woken++) {
                        wake.accept(due.remove().key());
                    }
                    return !due.isEmpty();
                }));
    }

    private CompletableFuture<Long> averageBytes(List<DueActor> due) {
        int size = Math.min(SAMPLE_SIZE, due.size());
        var sample = IntStream.range(0, size)
                .mapToObj(at -> due.get(at * due.size() / size).path())
                .toList();
        return AsyncSteps.forAll(
                        sample,
                        path -> actors.read(path)
                                .handle((stored, failure) ->
                                        failure == null ? ReadWindow.bytesOf(stored.entries()) : 0))
                .thenApply(sizes -> sizes.stream().mapToLong(Long::longValue).sum() / size);
    }

    /** Later activations are not awaited, so that steady requests can't starve the wake-ups. */
    private CompletableFuture<Boolean> awaitEarlierActivations(MemoryBudget budget) {
        long startNanos = steps.nanoTime();
        return steps.repeat(CHECK_MILLIS, () -> CompletableFuture.completedFuture(budget.hasWaitedSince(startNanos)));
    }
}
