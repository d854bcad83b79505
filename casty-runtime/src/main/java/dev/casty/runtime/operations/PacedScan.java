package dev.casty.runtime.operations;

import dev.casty.journal.Entry;
import dev.casty.journal.KeyPage;
import dev.casty.journal.Stored;
import dev.casty.runtime.durable.inspection.ReadWindow;
import dev.casty.runtime.durable.inspection.StateCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs a {@link StateCursor} on the callback executor, in {@linkplain AsyncSteps#paced paced} slices. Used once. */
final class PacedScan {
    private static final int MAX_CONCURRENT_READS = 32;

    /** A slice ends after about a thousand small states, or 16 large ones. */
    private static final long SLICE_BYTES = 16 << 20;

    private static final long BYTES_PER_READ = 12 << 10;

    private final AsyncSteps steps;
    private final BiConsumer<String, List<Entry>> visitor;
    private StateCursor cursor;

    PacedScan(
            AsyncSteps steps,
            Function<String, CompletableFuture<KeyPage>> pages,
            Function<String, CompletableFuture<Stored>> reader,
            BiConsumer<String, List<Entry>> visitor) {
        this.steps = steps;
        this.visitor = visitor;
        cursor = StateCursor.start(pages, reader, MAX_CONCURRENT_READS);
    }

    /** Reads the given states, and returns their summaries in the same order. */
    static <T> CompletableFuture<List<T>> summarize(
            AsyncSteps steps,
            List<String> paths,
            Function<String, CompletableFuture<Stored>> reader,
            BiFunction<String, List<Entry>, Optional<T>> summarize) {
        var found = new ArrayList<T>();
        return new PacedScan(
                        steps,
                        first -> CompletableFuture.completedFuture(new KeyPage(paths, "")),
                        reader,
                        (path, entries) -> summarize.apply(path, entries).ifPresent(found::add))
                .run(() -> CompletableFuture.completedFuture(true))
                .thenApply(_ -> found);
    }

    /** Visits all states, one at a time, and waits for {@code afterSlice} at the end of each slice. */
    CompletableFuture<Boolean> run(Supplier<CompletableFuture<?>> afterSlice) {
        return steps.repeat(
                0,
                () -> steps.paced(
                        () -> slice(0).thenCompose(_ -> afterSlice.get()).thenApply(_ -> !cursor.isAtEnd())));
    }

    /** A slice also ends with its page, because listing is all the work if few keys are wanted. */
    private CompletableFuture<Boolean> slice(long bytes) {
        return steps.detach(cursor.next(), step -> {
            cursor = step.rest();
            step.states().forEach(visitor);
            long total = bytes
                    + step.states().values().stream()
                            .mapToLong(each -> BYTES_PER_READ + ReadWindow.bytesOf(each))
                            .sum();
            return total < SLICE_BYTES && !cursor.unread().isEmpty()
                    ? slice(total)
                    : CompletableFuture.completedFuture(true);
        });
    }
}
