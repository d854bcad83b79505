package dev.casty.postgres.journal;

import dev.casty.postgres.journal.batch.PendingCommit;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Decides how many tasks the writer waits for after a batch. Without a wait, the first caller to return would get a
 * commit almost to itself, and the others would have to wait for that.
 */
final class Linger {
    static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    /** With fewer callers, latency matters more. */
    private static final int MIN_CALLERS = 4;

    /** From this size on, the fixed cost of a commit is too small a share of a batch to wait for more. */
    private static final int MAX_TASKS = 64;

    private Linger() {}

    /**
     * Estimates the number of callers that are worth waiting for. A caller has one task in flight, and the tasks of one key
     * count once, because they may all come from one actor.
     *
     * <p>A transaction over two actors counts half. Its caller takes longer to return than a small commit does, so it is
     * better to commit for some of these callers while the others run.
     *
     * @param batch the commits that have just been written, at least one
     * @param keys the number of keys in the batch and in the queued tasks
     */
    static int callers(List<PendingCommit> batch, int queuedTasks, int keys) {
        int entries = batch.stream().mapToInt(each -> each.entries().size()).sum();
        return (int) Math.min(keys, ((long) batch.size() + queuedTasks) * batch.size() / entries);
    }

    /** Seven in eight are enough, because callers that pick the same actor share an entry. */
    static int tasks(int callers) {
        return callers < MIN_CALLERS ? 0 : Math.min(callers - callers / 8, MAX_TASKS);
    }
}
