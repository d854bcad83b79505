package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.OpenJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Writes several ledgers concurrently, and tracks the last acknowledged number of each. */
final class Ledgers {
    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();

    void acknowledge(String key, long number) {
        acknowledged.merge(key, number, Math::max);
    }

    long sum() {
        return acknowledged.values().stream().mapToLong(each -> each).sum();
    }

    /** Starts one writer thread per ledger. */
    List<Thread> write(OpenJournal journal, int count, BooleanSupplier isOver) {
        return IntStream.range(0, count)
                .mapToObj(each -> "/ledger-" + each)
                .map(key -> Thread.ofVirtual().start(() -> {
                    var ledger = new Ledger(journal, key);
                    while (!isOver.getAsBoolean()) {
                        ledger.add(number -> acknowledge(key, number));
                    }
                }))
                .toList();
    }

    static void join(List<Thread> writers) {
        for (var each : writers) {
            try {
                each.join();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }

    /** Asserts that each ledger has every acknowledged number exactly once. */
    void requireAll(OpenJournal journal) {
        assertThat(acknowledged).isNotEmpty();
        var lost = new ArrayList<String>();
        acknowledged.forEach((key, last) -> {
            var numbers = new Ledger(journal, key).numbers();
            if (!numbers.equals(
                            LongStream.rangeClosed(1, numbers.size()).boxed().toList())
                    || numbers.size() < last) {
                lost.add(key + " has " + numbers + ", and " + last + " was acknowledged");
            }
        });
        assertThat(lost).isEmpty();
    }
}
