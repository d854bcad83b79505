package dev.casty.tests.streams;

import static dev.casty.stream.EventPosition.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import dev.casty.ActorStoppedException;
import dev.casty.ActorSystem;
import dev.casty.journal.FileJournal;
import dev.casty.journal.MemoryJournal;
import dev.casty.stream.Emitted;
import dev.casty.stream.EventPositionException;
import dev.casty.testkit.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The rules of Reactive Streams, in virtual time and on real threads. */
@Timeout(120)
class SubscriptionTest {
    private static final class Recorder implements Flow.Subscriber<Emitted<String>> {
        final List<String> events = new CopyOnWriteArrayList<>();
        final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();

        /** Completes with the error, or with the string "complete". */
        final CompletableFuture<Object> end = new CompletableFuture<>();

        private final Consumer<Flow.Subscription> afterEvent;

        Recorder(TopicRef topic, Consumer<Flow.Subscription> afterEvent) {
            this.afterEvent = afterEvent;
            topic.events(START).subscribe(this);
        }

        Recorder request(long count) {
            subscription.join().request(count);
            return this;
        }

        @Override
        public void onSubscribe(Flow.Subscription started) {
            subscription.complete(started);
        }

        @Override
        public void onNext(Emitted<String> item) {
            events.add(item.event());
            afterEvent.accept(subscription.join());
        }

        @Override
        public void onError(Throwable cause) {
            end.complete(cause);
        }

        @Override
        public void onComplete() {
            end.complete("complete");
        }
    }

    private static TopicRef topicWith(Simulation simulation, String... events) {
        var topic = TopicRef.of(simulation.system(), "news");
        topic.ask(new Topic.Publish(events));
        return topic;
    }

    @Test
    void aSubscriberGetsNoMoreThanItRequestsAndNeedsNoDemandForTheEnd() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var topic = topicWith(simulation, "a", "b", "c");
            var reader = new Recorder(topic, _ -> {}).request(2);
            topic.send(new Topic.PublishAndDelete(List.of()));
            simulation.advance(Duration.ofSeconds(1));
            assertThat(reader.events).containsExactly("a", "b");
            assertThat(reader.end).isNotDone();

            reader.request(1);

            assertThat(simulation.await(reader.end)).isEqualTo("complete");
            assertThat(reader.events).containsExactly("a", "b", "c");
        });
    }

    @Test
    void aSlowSubscriberFailsAloneAndSkipsNothing() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var topic = topicWith(simulation, "a");
            var slow = new Recorder(topic, _ -> {}).request(1);
            var fast = new Recorder(topic, _ -> {}).request(Long.MAX_VALUE).request(Long.MAX_VALUE);
            for (int round = 0; round < 3; round++) {
                simulation.advance(Duration.ofSeconds(1));
                topic.ask(new Topic.Publish(Collections.nCopies(Topic.KEEP / 2, "b")));
            }
            simulation.advance(Duration.ofSeconds(1));

            assertThat(simulation.await(slow.request(100).end)).isInstanceOf(EventPositionException.class);
            assertThat(slow.events).containsExactly("a");
            assertThat(fast.events).hasSize(1 + 3 * Topic.KEEP / 2);
        });
    }

    @Test
    void aSubscriberThatCancelsOrThrowsGetsNothingMore() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var topic = topicWith(simulation, "a", "b");
            var canceling = new Recorder(topic, Flow.Subscription::cancel).request(5);
            var throwing = new Recorder(topic, _ -> {
                        throw new IllegalStateException("broken");
                    })
                    .request(5);

            simulation.advance(Duration.ofSeconds(1));

            for (var reader : List.of(canceling, throwing)) {
                assertThat(reader.events).containsExactly("a");
                assertThat(reader.end).isNotDone();
            }
        });
    }

    @Test
    void invalidArgumentsAreRejected() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var topic = topicWith(simulation, "a");

            assertThat(simulation.await(new Recorder(topic, _ -> {}).request(0).end))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThatNullPointerException()
                    .isThrownBy(() -> topic.events(START).subscribe(null));
        });
    }

    @Test
    void readersOnOneNodeShareTheirRequests() {
        // Each reader needs one step to be signaled. A request of its own would need several more.
        assertThat(stepsForOneEvent(1_001) - stepsForOneEvent(1)).isBetween(900L, 1_100L);
    }

    private static long stepsForOneEvent(int readers) {
        try (var simulation = Simulation.seeded(1, new MemoryJournal())) {
            var topic = topicWith(simulation, "a");
            var all = Stream.generate(() -> new Recorder(topic, _ -> {}).request(2))
                    .limit(readers)
                    .toList();
            simulation.advance(Duration.ofMillis(100));
            long before = simulation.steps();
            topic.send(new Topic.Publish("b"));
            simulation.advance(Duration.ofMillis(100));
            assertThat(all).allSatisfy(each -> assertThat(each.events).containsExactly("a", "b"));
            return simulation.steps() - before;
        }
    }

    @Test
    void onRealThreadsABlockedSubscriberDelaysNoOther(@TempDir Path folder) {
        var release = new CompletableFuture<Boolean>();
        try (var system = ActorSystem.builder().journal(FileJournal.at(folder)).build()) {
            var topic = TopicRef.of(system, "news");
            var blocked = new Recorder(topic, _ -> release.join()).request(Long.MAX_VALUE);
            var others = Stream.generate(() -> new Recorder(topic, each -> each.request(1)).request(1))
                    .limit(100)
                    .toList();
            var texts = IntStream.range(0, Topic.KEEP).mapToObj(String::valueOf).toList();

            texts.forEach(each -> topic.send(new Topic.Publish(each)));
            topic.send(new Topic.PublishAndDelete(List.of()));

            others.forEach(each -> each.end.join());
            release.complete(true);
            assertThat(blocked.end.join()).isEqualTo("complete");
            assertThat(blocked.events).isEqualTo(texts);
            assertThat(others).allSatisfy(each -> assertThat(each.events).isEqualTo(texts));
        }
    }

    @Test
    void closingTheSystemFailsItsStreams(@TempDir Path folder) {
        var system = ActorSystem.builder().journal(FileJournal.at(folder)).build();
        var topic = TopicRef.of(system, "news");
        var waiting = new Recorder(topic, _ -> {}).request(1);

        system.close();

        assertThat(waiting.end.join()).isInstanceOf(ActorStoppedException.class);
        assertThat(new Recorder(topic, _ -> {}).end.join()).isInstanceOf(ActorStoppedException.class);
    }
}
