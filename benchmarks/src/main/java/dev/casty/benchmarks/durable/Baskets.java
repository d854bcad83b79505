package dev.casty.benchmarks.durable;

import dev.casty.ActorSystem;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.workload.AskWindow;
import dev.casty.journal.FileJournal;
import java.nio.file.Path;

/** Writes and verifies a journal of many {@link Basket} actors, which several forks then recover. */
final class Baskets {
    private static final int IN_FLIGHT = 512;
    private static final int LINES = 150;
    private static final int VISITS = 4;
    /** The approximate encoded size of one actor's state. */
    static final int BYTES = 6_570;
    /** Each state is written twice: as a change and as a snapshot. */
    private static final int WRITES_PER_STATE = 2;

    private Baskets() {}

    /** Writes the journal. {@link DurableForks} runs this in a separate JVM. */
    public static void main(String[] args) {
        int number = actorCount(DurableSizes.parseTrailing(args));
        try (var system = open(Path.of(args[0]))) {
            AskWindow.ask(IN_FLIGHT, number, i -> basket(system, i).askAsync(new Basket.Fill(LINES)));
            for (int visit = 0; visit < VISITS; visit++) {
                AskWindow.ask(IN_FLIGHT, number, i -> basket(system, i).askAsync(new Basket.Visit()));
            }
        }
        new Reading("actors", number).print();
    }

    /** Returns the number of actors that fill a journal of the requested size. */
    static int actorCount(DurableSizes sizes) {
        return (sizes.megabytes() << 20) / (WRITES_PER_STATE * BYTES);
    }

    private static BasketRef basket(ActorSystem system, long number) {
        return system.actor("basket-" + number, BasketRef.spec());
    }

    /** Creates a system on the journal in this folder. */
    static ActorSystem open(Path folder) {
        return ActorSystem.builder().journal(FileJournal.at(folder)).build();
    }

    /** Makes every actor recover its state, and verifies the result. */
    static void read(ActorSystem system, DurableSizes sizes) {
        long number = actorCount(sizes);
        long sum = AskWindow.ask(IN_FLIGHT, number, i -> basket(system, i).askAsync(new Basket.Sum()));
        long expected = number * (VISITS + LINES * (LINES + 1L) / 2);
        if (sum != expected) {
            throw new IllegalStateException("the baskets hold %,d instead of %,d".formatted(sum, expected));
        }
    }
}
