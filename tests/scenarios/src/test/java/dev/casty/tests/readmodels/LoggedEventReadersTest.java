package dev.casty.tests.readmodels;

import static dev.casty.stream.EventPosition.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorFailedException;
import dev.casty.ActorSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.inspect.ActorState;
import dev.casty.journal.Journal;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.storage.journal.ForwardingJournal;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.runtime.storage.readmodel.ReadModels;
import dev.casty.runtime.storage.readmodel.StoredCopies;
import dev.casty.runtime.storage.request.RequestStore;
import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import dev.casty.stream.EventPositionException;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.SharedMemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.readmodels.Ticker.Ending;
import dev.casty.tests.readmodels.Ticker.Tick;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.Flow;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Readers get the same events from the event log as from a state that stores them. */
@Slow
class LoggedEventReadersTest {
    /** An in-memory database that may hide its table of requests, so that states store their events. */
    private static final class Database implements Journal {
        private final SharedMemoryJournal tables = new SharedMemoryJournal();
        private final BooleanSupplier hidesRequests;
        private @Nullable OpenJournal opened;
        private boolean isLogDown;
        private int logReads;

        Database(BooleanSupplier hidesRequests) {
            this.hidesRequests = hidesRequests;
        }

        @Override
        public OpenJournal open() {
            var open = tables.open();
            opened = open;
            boolean hides = hidesRequests.getAsBoolean();
            return new ForwardingJournal(open) {
                @Override
                public @Nullable RequestStore requestStore() {
                    return hides ? null : super.requestStore();
                }

                @Override
                public StoredCopies storedCopies() {
                    return () -> {
                        logReads++;
                        if (isLogDown) {
                            throw new JournalUnavailableException("the log is down", null);
                        }
                        return logStore();
                    };
                }
            };
        }

        LogStore log() {
            return Objects.requireNonNull(ReadModels.of(opened).logStore());
        }

        int stateBytes() {
            return Objects.requireNonNull(opened)
                    .read("/rm.ticker-a")
                    .entries()
                    .getFirst()
                    .payload()
                    .length;
        }
    }

    /** Describes each signal without its random ids. */
    private static final class Transcript implements Flow.Subscriber<Emitted<Tick>> {
        private final List<String> signals = new ArrayList<>();
        private final List<EventPosition> issued;
        private Flow.@Nullable Subscription subscription;

        Transcript(List<EventPosition> issued) {
            this.issued = issued;
        }

        @Override
        public void onSubscribe(Flow.Subscription started) {
            subscription = started;
            started.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(Emitted<Tick> item) {
            signals.add(
                    issued.indexOf(item.position()) + "=" + item.event().text().strip());
        }

        @Override
        public void onError(Throwable cause) {
            signals.add(String.valueOf(cause).replaceAll("after \\S+:", ""));
        }

        @Override
        public void onComplete() {
            signals.add("complete");
        }
    }

    private static TickerRef ticker(ActorSystem system) {
        return TickerRef.of(system, "a");
    }

    private static List<String> numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(String::valueOf).toList();
    }

    private static List<EventPosition> publish(ActorSystem system, List<String> texts) {
        return ticker(system).ask(new Ticker.Publish(texts, Ending.RETURN), Duration.ofMinutes(1));
    }

    @Test
    void everyPositionYieldsWhatItWouldIfTheStateHadTheEvents() {
        Seeds.forEach(Depth.scaled(6), LoggedEventReadersTest::compareStorages);
    }

    /** With this seed, the backlog of earlier readers has more large events than a state could store. */
    @Test
    void aBacklogDoesNotLiftTheSizeLimitOfLoggedEvents() {
        compareStorages(722_748_930);
    }

    private static void compareStorages(long seed) {
        var expected = play(seed, new Database(() -> true));

        assertThat(play(seed, new Database(() -> false))).isEqualTo(expected);
        assertThat(play(seed, new Database(new SplittableRandom(seed)::nextBoolean)))
                .isEqualTo(expected);
    }

    private static List<List<String>> play(long seed, Database database) {
        var random = new SplittableRandom(seed);
        var padding = " ".repeat(seed % 6 == 0 ? 60_000 : 0); // so that the size bounds the events, and not their count
        var transcripts = new ArrayList<List<String>>();
        Simulation.run(seed, database, sim -> {
            var issued = new ArrayList<>(List.of(START));
            for (int step = 0; step < 30; step++) {
                var texts = numbers(issued.size(), issued.size() + random.nextInt(random.nextInt(8) == 0 ? 30 : 4));
                int chance = random.nextInt(30);
                var ending = chance < Ending.values().length ? Ending.values()[chance] : Ending.RETURN;
                var message = new Ticker.Publish(
                        texts.stream().map(each -> each + padding).toList(), ending);
                if (ending == Ending.FAIL) {
                    assertThatThrownBy(() -> ticker(sim.system()).ask(message))
                            .isInstanceOf(ActorFailedException.class);
                } else {
                    issued.addAll(ticker(sim.system()).ask(message));
                }
                if (random.nextInt(3) == 0) {
                    sim.restart();
                }
                if (step % 3 == 2) {
                    int newest = Math.min(issued.size(), Ticker.KEEP + 3);
                    transcripts.add(read(sim, START, issued));
                    issued.subList(issued.size() - newest, issued.size())
                            .forEach(each -> transcripts.add(read(sim, each, issued)));
                }
            }
        });
        return transcripts;
    }

    private static List<String> read(Simulation sim, EventPosition after, List<EventPosition> issued) {
        var transcript = new Transcript(issued);
        ticker(sim.system()).events(after).subscribe(transcript);
        sim.advance(Duration.ofMillis(10));
        Objects.requireNonNull(transcript.subscription).cancel();
        sim.advance(Duration.ofMillis(1));
        return transcript.signals;
    }

    @Test
    void aSnapshotHasNoEventsHoweverManyActivationsEmittedThem() {
        var database = new Database(() -> false);
        Simulation.run(1, database, sim -> {
            for (int i = 0; i < Ticker.KEEP; i++) {
                publish(sim.system(), List.of("x".repeat(100)));
                sim.advance(Duration.ofHours(1));
            }

            assertThat(database.stateBytes()).isLessThan(300);
            assertThat(sim.await(sim.system().inspector().operations().state("/rm.ticker-a"))
                            .orElseThrow()
                            .events())
                    .extracting(ActorState.Event::type)
                    .hasSize(Ticker.KEEP)
                    .containsOnly("Ticker.Tick");
        });
    }

    @Test
    void aReaderThatIsCaughtUpDoesNotNeedTheLog() {
        var database = new Database(() -> false);
        Simulation.run(1, database, sim -> {
            var reader = sim.follow(ticker(sim.system())
                    .events(publish(sim.system(), numbers(0, 3)).getLast()));
            reader.expectNothing(Duration.ofSeconds(1));

            for (var texts : List.of(numbers(3, 4), numbers(4, 100))) {
                publish(sim.system(), texts);
                texts.forEach(each -> reader.expect(new Tick(each)));
                sim.advance(Duration.ofHours(1));
            }

            assertThat(database.logReads).isZero();
        });
    }

    @Test
    void aReaderWaitsWhileTheLogIsUnavailable() {
        var database = new Database(() -> false);
        Simulation.run(1, database, sim -> {
            publish(sim.system(), List.of("a"));
            database.isLogDown = true;
            var reader = sim.follow(ticker(sim.system()).events(START));
            reader.expectNothing(Duration.ofSeconds(30));

            database.isLogDown = false;

            reader.expect(new Tick("a"));
        });
    }

    @Test
    void aReaderFailsInsteadOfMissingEventsThatTheLogHasLost() {
        var database = new Database(() -> false);
        Simulation.run(1, database, sim -> {
            var lost = publish(sim.system(), numbers(0, 3));
            sim.advance(Duration.ofSeconds(2));
            publish(sim.system(), List.of("kept"));
            sim.restart();

            database.log().purge(Ticker.class.getName(), sim.system().clock().millis() - 1_000);

            assertThat(sim.follow(ticker(sim.system()).events(lost.get(1))).expectError(EventPositionException.class))
                    .hasMessageContaining("keeps only the events after number 3");
            sim.follow(ticker(sim.system()).events(lost.getLast())).expect(new Tick("kept"));
        });
    }

    @Test
    void aReaderOnAnotherNodeResumesAfterAFailover() {
        ClusterSimulation.runWithSharedJournal(1, 3, cluster -> {
            var first = publish(cluster.node(0), numbers(0, 3)).getFirst();
            for (int node = 0; node < 3; node++) {
                cluster.kill(node);
                cluster.advance(Duration.ofSeconds(20));
                cluster.restart(node);
                publish(cluster.node(node), numbers(3 + node, 4 + node));
            }

            for (int node = 0; node < 3; node++) {
                var reader = cluster.follow(ticker(cluster.node(node)).events(first));
                numbers(1, 6).forEach(each -> reader.expect(new Tick(each)));
            }
        });
    }
}
