package dev.casty.benchmarks.durable;

import dev.casty.ActorSystem;
import dev.casty.journal.FileJournal;
import java.nio.file.Path;
import java.util.stream.IntStream;

/** Increments an {@code int} in one durable actor, or in many actors round-robin. */
final class CastyChanges extends Changes {
    /** Long enough to pad a journal record to {@link RawChanges#RECORD_BYTES}. */
    private static final String NAME = "current-account-of-customer-0123456789-at-branch-";

    private final Path folder;
    private final Askers askers;
    private final Counter.Increment increment = new Counter.Increment();
    private final ActorSystem system;
    private final CounterRef[] counters;

    CastyChanges(Path folder, int actors, Askers askers) {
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
    void make(long size) throws Exception {
        if (askers.equals(Askers.ONE_BY_ONE)) {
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
    long kept() {
        long count = 0;
        try (var reopened = open()) {
            for (var counter : counters(reopened, counters.length)) {
                count += counter.ask(new Counter.Count());
            }
        }
        return count;
    }
}
