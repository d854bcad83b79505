package dev.casty.benchmarks.reminders;

import dev.casty.ActorSystem;
import dev.casty.benchmarks.fork.Heap;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.workload.AskWindow;
import dev.casty.journal.FileJournal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/** Measures the time and heap needed to fill or reopen a journal with far more carts than are in memory. */
final class RestingCarts {
    static final String PLAIN = "plain";
    static final String REMINDED = "reminded";
    static final String SECONDS = "seconds";
    static final String HEAP_BYTES = "heap-bytes";

    private static final int BUSY = 1_000;
    private static final Duration IDLE = Duration.ofMillis(50);
    private static final Duration NEXT_MONTH = Duration.ofDays(30);
    private static final String ARTICLE = "a teapot of porcelain, white, with a lid, for a litre and a half";
    private static final double NANOS = 1e9;

    private RestingCarts() {}

    /** Takes the journal folder and, to fill it, the number of carts and {@link #PLAIN} or {@link #REMINDED}. */
    public static void main(String[] args) throws InterruptedException {
        long empty = Heap.used();
        long startNanos = System.nanoTime();
        try (var system =
                ActorSystem.builder().journal(FileJournal.at(Path.of(args[0]))).build()) {
            if (args.length > 1) {
                fill(system, Long.parseLong(args[1]), args[2].equals(REMINDED));
            }
            new Reading(SECONDS, (System.nanoTime() - startNanos) / NANOS).print();
            new Reading(HEAP_BYTES, (double) (Heap.used() - empty)).print();
        }
    }

    private static void fill(ActorSystem system, long carts, boolean isReminded) {
        var spec = CartRef.spec().passivateAfter(IDLE);
        var expiry = Instant.now().plus(NEXT_MONTH);
        long added = AskWindow.ask(BUSY, carts, number -> {
            var cart = system.actor("cart-" + number, spec);
            return isReminded
                    ? cart.askAsync(new Cart.AddUntil(ARTICLE, expiry.plusMillis(number)))
                    : cart.askAsync(new Cart.Add(ARTICLE));
        });
        if (added != carts) {
            throw new IllegalStateException(added + " carts were filled, not " + carts);
        }
    }
}
