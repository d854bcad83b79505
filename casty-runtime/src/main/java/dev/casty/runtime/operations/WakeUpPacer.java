package dev.casty.runtime.operations;

import dev.casty.runtime.cell.CellRepairs;
import dev.casty.runtime.durable.inspection.ReadWindow;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Wakes a backlog of due actors within a share of the heap, as after a downtime. A woken actor would otherwise stay in
 * memory for its whole idle time, so all of them would be there at once.
 *
 * <p>The size of a batch's actors is estimated from a sample of their states. Whenever the woken actors exceed the
 * budget, waking pauses and they are passivated as soon as they are idle. An actor that stays busy, or can't be
 * passivated, is written off after a few seconds so that it doesn't hold up the others. Used by one poller, which wakes
 * one batch at a time.
 */
final class WakeUpPacer {
    /** An actor takes several times its stored size, with its instance and the copy that detects changes. */
    private static final long BUDGET_BYTES = Runtime.getRuntime().maxMemory() / 16;

    private static final int ACTOR_OVERHEAD_BYTES = 1_000;
    private static final int SAMPLE_SIZE = 4;
    private static final long CHECK_MILLIS = 10;
    private static final long MAX_PAUSE_MILLIS = 3_000;
    /** By then, an actor is either passivated or in use. */
    private static final long RETENTION_MILLIS = TimeUnit.MINUTES.toMillis(10);

    private final ActorAccess actors;
    private final AsyncSteps steps;
    private final Consumer<String> wake;
    private final Deque<Woken> woken = new ArrayDeque<>();
    private long wokenBytes;

    private static final class Woken {
        final String path;
        final long bytes;
        final long sinceNanos;
        /** Until then, an actor that is not in memory may still be on its way there. */
        boolean wasSeen;

        Woken(String path, long bytes, long sinceNanos) {
            this.path = path;
            this.bytes = bytes;
            this.sinceNanos = sinceNanos;
        }
    }

    private record DueActor(String key, String path) {}

    WakeUpPacer(ActorAccess actors, Consumer<String> wake) {
        this.actors = actors;
        this.wake = wake;
        steps = actors.steps();
    }

    /** Wakes the actors with these journal keys. The next batch must wait for the returned future. */
    CompletableFuture<?> wakeAll(List<String> keys) {
        while (!woken.isEmpty() && steps.millisSince(woken.getFirst().sinceNanos) > RETENTION_MILLIS) {
            wokenBytes -= woken.removeFirst().bytes;
        }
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
                : estimateBytes(List.copyOf(absent))
                        .thenCompose(bytes -> steps.repeat(0, () -> wakeSome(absent, bytes)));
    }

    private CompletableFuture<Long> estimateBytes(List<DueActor> due) {
        int size = Math.min(SAMPLE_SIZE, due.size());
        var sample = IntStream.range(0, size)
                .mapToObj(at -> due.get(at * due.size() / size).path())
                .toList();
        return AsyncSteps.forAll(
                        sample,
                        path -> actors.read(path)
                                .handle((stored, failure) ->
                                        failure == null ? ReadWindow.bytesOf(stored.entries()) : 0))
                .thenApply(sizes -> ACTOR_OVERHEAD_BYTES
                        + sizes.stream().mapToLong(Long::longValue).sum() / size);
    }

    /** Wakes actors until the budget is used up, and returns whether any are left. */
    private CompletableFuture<Boolean> wakeSome(Deque<DueActor> due, long bytes) {
        while (!due.isEmpty() && wokenBytes < BUDGET_BYTES) {
            var next = due.remove();
            woken.add(new Woken(next.path(), bytes, steps.nanoTime()));
            wokenBytes += bytes;
            wake.accept(next.key());
        }
        long startNanos = steps.nanoTime();
        return due.isEmpty()
                ? CompletableFuture.completedFuture(false)
                : steps.repeat(CHECK_MILLIS, () -> passivateWoken(startNanos));
    }

    /** Returns whether waking must stay paused. */
    private CompletableFuture<Boolean> passivateWoken(long startNanos) {
        boolean isOverdue = steps.millisSince(startNanos) >= MAX_PAUSE_MILLIS;
        var requests = new ArrayList<CompletableFuture<?>>();
        for (var all = woken.iterator(); all.hasNext(); ) {
            var each = all.next();
            var cell = actors.cell(each.path);
            if (cell != null) {
                each.wasSeen = true;
                requests.add(CellRepairs.passivate(cell));
            }
            if (isOverdue || cell == null && (each.wasSeen || steps.millisSince(each.sinceNanos) >= MAX_PAUSE_MILLIS)) {
                all.remove();
                wokenBytes -= each.bytes;
            }
        }
        var answered = CompletableFuture.allOf(requests.toArray(CompletableFuture<?>[]::new));
        return steps.within(10 * CHECK_MILLIS, "an actor", answered)
                .handle((any, busy) -> wokenBytes > BUDGET_BYTES / 2);
    }
}
