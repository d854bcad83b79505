package dev.casty.benchmarks.durable;

import dev.casty.ActorSystem;
import dev.casty.journal.FileJournal;
import java.nio.file.Path;
import java.util.stream.IntStream;

/** Increments an {@code int} in one durable actor, or in many actors round-robin. */
final class CastyWrites extends WriteScenario {
    /** Long enough to pad a journal record to {@link RawFileWrites#RECORD_BYTES}. */
    private static final String NAME = "current-account-of-customer-0123456789-at-branch-";

    private final Path folder;
    private final AskConcurrency askers;
    private final Counter.Increment increment = new Counter.Increment();
    private final ActorSystem system;
    private final CounterRef[] counters;

    CastyWrites(Path folder, int actors, AskConcurrency askers) {
        this.folder = folder;
        this.askers = askers;
        system = open();
        counters = counters(system, actors);
    }

    private ActorSystem open() {
        return ActorSystem.builder().journal(FileJournal.at(folder)).build();
    }

    private static CounterRef[] counters(ActorSystem system, int actors) {
        return IntStream.range(0, actors)
                .mapToObj(i -> system.actor(NAME + (1_000 + i), CounterRef.spec()))
                .toArray(CounterRef[]::new);
    }

    @Override
    void performWrites(long size) throws Exception {
        if (askers.equals(AskConcurrency.SEQUENTIAL)) {
            for (long i = 0; i < size; i++) {
                counters[0].ask(increment);
            }
            return;
        }
        askers.ask(size, i -> counters[(int) (i % counters.length)].askAsync(increment));
    }

    @Override
    public void close() {
        system.close();
    }

    @Override
    long countRecovered() {
        long count = 0;
        try (var reopened = open()) {
            for (var counter : counters(reopened, counters.length)) {
                count += counter.ask(new Counter.Count());
            }
        }
        return count;
    }
}
