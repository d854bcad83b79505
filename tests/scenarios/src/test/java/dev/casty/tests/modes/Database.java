package dev.casty.tests.modes;

import dev.casty.ActorSystem;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.testkit.SharedJournalCopies;
import dev.casty.testkit.SharedMemoryJournal;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** A shared journal on which a simulated process and a simulated cluster take turns. Each turn ends with a crash. */
final class Database {
    /** The time between the starts of two turns. */
    static final Duration TURN = Duration.ofHours(1);

    private final long seed;
    private SharedMemoryJournal journal = new SharedMemoryJournal();
    private int crashes;

    enum Mode {
        PROCESS,
        CLUSTER;

        Mode other() {
            return this == PROCESS ? CLUSTER : PROCESS;
        }

        String key(String name) {
            return (this == PROCESS ? "/" : "shared:/") + name;
        }
    }

    /** The running application, and its virtual time. */
    record Turn(ActorSystem system, Consumer<Duration> clock) {
        PurseRef purse(String owner) {
            return PurseRef.of(system, owner);
        }

        Purse.Statement read(String owner) {
            return purse(owner).ask(new Purse.Read());
        }

        ShopRef shop(String city) {
            return system.actor("shop-" + city, ShopRef.spec(city));
        }

        void advance(Duration time) {
            clock.accept(time);
        }

        /** Leaves enough time for the cluster to take over the shards of its predecessor. */
        void settle() {
            advance(Duration.ofSeconds(30));
        }
    }

    Database(long seed) {
        this.seed = seed;
    }

    void run(Mode mode, Consumer<Turn> test) {
        var ahead = TURN.multipliedBy(crashes);
        long turnSeed = seed * 100 + crashes;
        var untilCrash = test.andThen(turn -> crashes++);
        journal = mode == Mode.PROCESS
                ? SharedJournalCopies.runProcess(turnSeed, journal, ahead, process -> {
                    // Writes take time, so that a crash finds some of them unfinished.
                    process.slowDisk(Duration.ofMillis(1), Duration.ofMillis(3));
                    untilCrash.accept(new Turn(process.system(), process::advance));
                })
                : SharedJournalCopies.runCluster(
                        turnSeed,
                        journal,
                        ahead,
                        cluster -> untilCrash.accept(new Turn(cluster.node(0), cluster::advance)));
    }

    int crashes() {
        return crashes;
    }

    <T> T open(Function<OpenJournal, T> action) {
        try (var open = journal.open()) {
            return action.apply(open);
        }
    }

    /** Returns the keys of the stored actors, in order. */
    List<String> keys() {
        return open(open -> open.keys().stream()
                .filter(key -> !key.startsWith("register:"))
                .sorted()
                .toList());
    }

    /** Adds the states of another database as they are, as an earlier release could have written them here. */
    void addAll(Database other) {
        for (var key : other.keys()) {
            var entries = other.open(open -> open.read(key).entries());
            var _ = open(open -> {
                for (int i = 0; i < entries.size(); i++) {
                    var entry = entries.get(i);
                    open.append(key, i + 1, entry.kind(), entry.payload(), new Expected());
                }
                return key;
            });
        }
    }

    private static final class Expected implements Receipt {
        @Override
        public void safe() {}

        @Override
        public void failed(JournalException cause) {
            throw cause;
        }
    }
}
