package dev.casty.benchmarks.durable;

import dev.casty.ActorSystem;
import dev.casty.journal.FileJournal;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

/** Measures deliveries between pairs of durable actors that pass a message back and forth. */
final class DeliveryPingPong extends WriteScenario {
    private final Path folder;
    private final int pairs;
    private final ActorSystem system;
    private final PlayerRef[] players;

    DeliveryPingPong(Path folder, int pairs) {
        this.folder = folder;
        this.pairs = pairs;
        system = open();
        players = players(system);
    }

    private ActorSystem open() {
        return ActorSystem.builder().journal(FileJournal.at(folder)).build();
    }

    private PlayerRef[] players(ActorSystem in) {
        return IntStream.range(0, 2 * pairs)
                .mapToObj(i -> in.actor("player-" + (1_000 + i), PlayerRef.spec()))
                .toArray(PlayerRef[]::new);
    }

    /** Performs {@code size} deliveries, divided evenly among the pairs. */
    @Override
    void performWrites(long size) throws InterruptedException {
        int hits = Math.toIntExact(size / pairs);
        Player.rallies = new CountDownLatch(pairs);
        for (int i = 0; i < pairs; i++) {
            players[2 * i].send(new Player.Begin(hits, players[2 * i + 1]));
        }
        Player.rallies.await();
    }

    @Override
    public void close() {
        system.close();
    }

    @Override
    long countRecovered() {
        long count = 0;
        try (var reopened = open()) {
            for (var player : players(reopened)) {
                count += player.ask(new Player.Count());
            }
        }
        return count;
    }
}
