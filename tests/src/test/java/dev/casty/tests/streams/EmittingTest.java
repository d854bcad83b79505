package dev.casty.tests.streams;

import static dev.casty.stream.EventPosition.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.AskException;
import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Retry;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.MemoryJournal;
import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.Storage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Readers and followers get exactly the committed events, whatever else the emitting handler does. */
class EmittingTest {
    /** An external table that ignores a position that it already has. */
    static final class History {
        final List<EventPosition> positions = new ArrayList<>();
        final List<String> texts = new ArrayList<>();
        boolean isDown;
    }

    @Actor
    @Durable
    @Prefix("Diary")
    @Keyed(value = "diary", idle = "2s")
    @Emits(value = String.class, to = Archivist.class)
    static final class Diary {
        record Write(String text) {}

        record WriteAndCall(String text) {}

        record WriteBlockAndFail(String text) {}

        record WriteWhenOpen(String text) {}

        record Open() {}

        record Burn() {}

        boolean isOpen;

        Diary(String name) {}

        @On
        EventPosition write(Write order, DiaryContext ctx) {
            ctx.emit(order.text());
            return ctx.position();
        }

        @On
        void writeAndCall(WriteAndCall order, DiaryContext ctx) {
            ctx.emit(order.text());
            ctx.call(TopicRef.of(ctx, "news"), new Topic.Publish(order.text()), Duration.ofMinutes(1));
        }

        @OnResult(Topic.class)
        void published(Topic.Publish call, Result<EventPosition> result, DiaryContext ctx) {
            ctx.emit(result instanceof Result.Done<EventPosition>(var at) ? "published " + at.number() : "failed");
        }

        @On
        void writeBlockAndFail(WriteBlockAndFail order, DiaryContext ctx) {
            ctx.emit(order.text());
            throw new IllegalStateException(
                    TopicRef.of(ctx, "news").ask(new Topic.Position()).text());
        }

        @On
        void writeWhenOpen(WriteWhenOpen order, DiaryContext ctx) {
            if (isOpen) {
                ctx.emit(order.text());
            } else {
                ctx.stash();
            }
        }

        @On
        void open(Open order, DiaryContext ctx) {
            isOpen = true;
            ctx.emit("opened");
            ctx.unstashAll();
        }

        @On
        void burn(Burn order, DiaryContext ctx) {
            ctx.emit("burned");
            ctx.deleteState();
        }
    }

    @Actor
    @Prefix("Archivist")
    @Keyed("archivist")
    static final class Archivist {
        private final History history;

        Archivist(String name, @Provided History history) {
            this.history = history;
        }

        @On
        @Retry(maxAttempts = 2, maxBackoff = "1s", abortOn = IllegalStateException.class)
        void archive(Emitted<String> emitted) {
            if (history.isDown) {
                throw new IllegalStateException("the history is down");
            } else if (!history.positions.contains(emitted.position())) {
                history.positions.add(emitted.position());
                history.texts.add(emitted.event());
            }
        }
    }

    private static void run(Storage storage, BiConsumer<Nodes, History> test) {
        Nodes.run(storage, nodes -> {
            var history = new History();
            nodes.provide(History.class, history);
            test.accept(nodes, history);
        });
    }

    private static DiaryRef diary(Nodes nodes) {
        return DiaryRef.of(nodes.get(0), "ada");
    }

    private static void assertEvents(Nodes nodes, History history, String... expected) {
        var reader = nodes.follow(diary(nodes).events(START));
        nodes.advance(Duration.ofSeconds(15));
        assertThat(reader.received()).containsExactly(expected);
        assertThat(history.texts).containsExactly(expected);
        assertThat(history.positions).isEqualTo(reader.positions());
    }

    @ParameterizedTest
    @EnumSource
    void aRepeatedRequestAndItsResultHandlerEachEmitOnce(Storage storage) {
        run(storage, (nodes, history) -> {
            diary(nodes).once("first").ask(new Diary.WriteAndCall("a"));
            nodes.bounce((int) (nodes.seed() & 1) + 1, false);
            diary(nodes).once("first").ask(new Diary.WriteAndCall("a"));

            assertEvents(nodes, history, "a", "published 1");
        });
    }

    @ParameterizedTest
    @EnumSource
    void aBlockingAskDoesNotRevealTheEventOfAHandlerThatThenFails(Storage storage) {
        run(storage, (nodes, history) -> {
            var live = nodes.follow(diary(nodes).events(diary(nodes).ask(new Diary.Write("a"))));

            assertThatThrownBy(() -> diary(nodes).ask(new Diary.WriteBlockAndFail("lost")))
                    .isInstanceOf(AskException.class);
            diary(nodes).ask(new Diary.Write("b"));

            live.expect("b");
            assertEvents(nodes, history, "a", "b");
        });
    }

    @Test
    void aStashedRequestEmitsWhenItIsHandled() {
        run(Storage.FILE, (nodes, history) -> {
            var _ = diary(nodes).once("first").askAsync(new Diary.WriteWhenOpen("a"));
            nodes.advance(Duration.ofMillis(100));
            diary(nodes).ask(new Diary.Open());

            assertEvents(nodes, history, "opened", "a");
        });
    }

    @ParameterizedTest
    @EnumSource
    void aFollowerThatWasDownGetsTheEventsOfAllIncarnationsInOrder(Storage storage) {
        run(storage, (nodes, history) -> {
            history.isDown = true;
            diary(nodes).ask(new Diary.Write("a"));
            diary(nodes).ask(new Diary.Burn());
            diary(nodes).ask(new Diary.Burn());
            diary(nodes).ask(new Diary.Write("b"));
            nodes.bounce((int) (nodes.seed() & 1) + 1, false);
            nodes.advance(Duration.ofSeconds(15));

            history.isDown = false;
            nodes.advance(Duration.ofSeconds(15));

            assertThat(history.texts).containsExactly("a", "burned", "burned", "b");
        });
    }

    @Test
    void theEventOfAFailedJournalWriteReachesNobody() {
        Seeds.forEach(
                Depth.of(3, 20, 500),
                seed -> Simulation.run(seed, new MemoryJournal(), simulation -> {
                    var history = new History();
                    var nodes = new Nodes.Single(simulation.provide(History.class, history));
                    var live = nodes.follow(diary(nodes).events(diary(nodes).ask(new Diary.Write("a"))));
                    simulation.slowDisk(Duration.ZERO, Duration.ofMillis(50));
                    simulation.fillDisk(true);

                    assertThatThrownBy(() -> diary(nodes).ask(new Diary.Write("lost")))
                            .isInstanceOf(AskException.class);
                    live.expectNothing(Duration.ofMillis(seed % 3 * 100));
                    simulation.fillDisk(false);
                    simulation.advance(Duration.ofSeconds(5));
                    diary(nodes).ask(new Diary.Write("b"));

                    live.expect("b");
                    assertEvents(nodes, history, "a", "b");
                }));
    }
}
