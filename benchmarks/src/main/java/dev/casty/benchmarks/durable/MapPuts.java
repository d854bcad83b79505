package dev.casty.benchmarks.durable;

import dev.casty.ActorSystem;
import dev.casty.benchmarks.workload.AskWindow;
import dev.casty.journal.FileJournal;
import java.nio.file.Path;
import java.time.Duration;

/** Overwrites existing keys of a durable map, with enough puts in flight that the disk is not the bottleneck. */
final class MapPuts extends WriteScenario {
    static final int IN_FLIGHT = 4_096;

    /** A prime, so that it visits all keys out of order for any map size that is not a multiple of it. */
    private static final long STRIDE = 7_919;
    /** Long enough even if every put were to write the whole map. */
    private static final Duration ASK_TIMEOUT = Duration.ofMinutes(2);

    private final Path folder;
    private final ActorSystem system;
    private final StockRef stock;
    /** The value of each key, which equals the number of times it was put. */
    private final int[] values;

    private long put;

    MapPuts(Path folder, int size) {
        this.folder = folder;
        values = new int[size];
        system = open();
        stock = stock(system);
        stock.ask(new Stock.Fill(size));
    }

    private ActorSystem open() {
        return ActorSystem.builder()
                .journal(FileJournal.at(folder))
                .askTimeout(ASK_TIMEOUT)
                .build();
    }

    private static StockRef stock(ActorSystem system) {
        return system.actor("stock", StockRef.spec());
    }

    @Override
    void performWrites(long size) {
        AskWindow.ask(IN_FLIGHT, size, _ -> stock.askAsync(next()));
    }

    private Stock.Put next() {
        int key = (int) (put++ * STRIDE % values.length);
        return new Stock.Put(key, ++values[key]);
    }

    @Override
    public void close() {
        system.close();
    }

    @Override
    long countRecovered() {
        try (var reopened = open()) {
            return stock(reopened).ask(new Stock.Sum());
        }
    }
}
