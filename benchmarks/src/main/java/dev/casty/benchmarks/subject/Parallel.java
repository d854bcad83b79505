package dev.casty.benchmarks.subject;

import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/** Runs blocking tasks on as many threads as there are {@link Callers}. */
public final class Parallel {
    private Parallel() {}

    /** Computes the result for an index. */
    public interface Task<T> {
        T call(int index) throws InterruptedException, SQLException;
    }

    /**
     * Returns the results for the indexes below {@code count}, in order. Doesn't wait for the remaining tasks if one
     * fails, because the other nodes of a cluster would never return.
     */
    public static <T> List<T> map(int count, Task<T> task) throws InterruptedException, ExecutionException {
        var executor = Executors.newFixedThreadPool(Callers.COUNT);
        var completions = new ExecutorCompletionService<T>(executor);
        var futures = IntStream.range(0, count)
                .mapToObj(i -> completions.submit(() -> task.call(i)))
                .toList();
        executor.shutdown();
        for (int i = 0; i < count; i++) {
            completions.take().get();
        }
        return futures.stream().map(each -> each.resultNow()).toList();
    }
}
