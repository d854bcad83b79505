package dev.casty.tests.streams;

import static dev.casty.stream.EventPosition.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.casty.ActorFailedException;
import dev.casty.Mailbox;
import dev.casty.SystemEvent;
import dev.casty.UnhandledMessageException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.Consistency;
import dev.casty.inspect.StateField;
import dev.casty.journal.MemoryJournal;
import dev.casty.stream.EventPosition;
import dev.casty.stream.EventPositionException;
import dev.casty.telemetry.ActorInfo;
import dev.casty.telemetry.SystemListener;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.EventProbe;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.Storage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a reader of {@code ref.events(after)} sees. */
class EventStreamTest {
    private static TopicRef news(Nodes nodes, int node) {
        return TopicRef.of(nodes.get(node), "news");
    }

    private static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(String::valueOf).toList();
    }

    @ParameterizedTest
    @EnumSource
    void readersAtDifferentPositionsEachGetWhatFollows(Storage storage) {
        Nodes.run(storage, nodes -> {
            var early = nodes.follow(news(nodes, 1).events(START));
            early.expectNothing(Duration.ofSeconds(1));
            var first = news(nodes, 0).ask(new Topic.Publish("a"));
            var third = news(nodes, 0).ask(new Topic.Publish("b", "c"));
            var late = nodes.follow(news(nodes, 2).events(third));
            late.expectNothing(Duration.ofSeconds(1));
            var behind = nodes.follow(news(nodes, 2).events(first));

            news(nodes, 0).send(new Topic.Publish("d"));

            List.of("a", "b", "c", "d").forEach(early::expect);
            List.of("b", "c", "d").forEach(behind::expect);
            late.expect("d");
            assertThat(early.positions()).extracting(EventPosition::number).containsExactly(1L, 2L, 3L, 4L);
            assertThat(early.positions()).contains(first, third);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aFailedHandlersEventIsRolledBackAndItsPositionIsNotReused(Storage storage) {
        Nodes.run(storage, nodes -> {
            var reader = nodes.follow(news(nodes, 1).events(START));
            news(nodes, 0).ask(new Topic.Publish("a"));

            var failure = catchThrowable(() -> news(nodes, 0).ask(new Topic.PublishAndFail("lost")));
            var second = news(nodes, 0).ask(new Topic.Publish("b"));

            reader.expect("a");
            reader.expect("b");
            assertThat(second.number()).isEqualTo(2);
            assertThat(failure).hasMessageContaining("-2").hasMessageNotContaining(second.text());
        });
    }

    @ParameterizedTest
    @EnumSource
    void readersThatAreCaughtUpSurviveABurstThatExceedsKeep(Storage storage) {
        Nodes.run(storage, nodes -> {
            var readers = List.of(
                    nodes.follow(news(nodes, 1).events(START)),
                    nodes.follow(news(nodes, 1).events(START)),
                    nodes.follow(news(nodes, 2).events(START)));
            readers.getFirst().expectNothing(Duration.ofSeconds(5));
            var texts = numbers(6 * Topic.KEEP);

            texts.forEach(each -> news(nodes, 0).send(new Topic.Publish(each)));
            readers.forEach(each -> texts.forEach(each::expect));
            news(nodes, 0).send(new Topic.Publish(texts));
            readers.forEach(each -> texts.forEach(each::expect));

            nodes.follow(news(nodes, 1).events(START)).expectError(EventPositionException.class);
        });
    }

    @Test
    void anEventIsInvisibleUntilItIsCommitted() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var topic = TopicRef.of(simulation.system(), "news");
            var reader = simulation.follow(topic.events(topic.ask(new Topic.Publish("a"))));
            simulation.slowDisk(Duration.ofSeconds(1), Duration.ofSeconds(1));

            topic.send(new Topic.Publish("b"));

            reader.expectNothing(Duration.ofMillis(900));
            reader.expect("b");
        });
    }

    @ParameterizedTest
    @EnumSource
    void aReaderThatIsTooFarBehindOrHasAForeignPositionGetsAnError(Storage storage) {
        Nodes.run(storage, nodes -> {
            var first = news(nodes, 0).ask(new Topic.Publish("a"));
            var foreign = TopicRef.of(nodes.get(0), "other").ask(new Topic.Publish("a"));
            news(nodes, 0).ask(new Topic.Publish(numbers(Topic.KEEP)));

            nodes.follow(news(nodes, 1).events(first)).expect("0");
            assertThat(nodes.follow(news(nodes, 1).events(START)).expectError(EventPositionException.class))
                    .hasMessageContaining("has fallen behind, and the actor keeps only the events after number 1");
            assertThat(nodes.follow(news(nodes, 1).events(foreign)).expectError(EventPositionException.class))
                    .hasMessageContaining("belongs to another actor");
        });
    }

    @ParameterizedTest
    @EnumSource
    void largeEventsArePagedAndBoundedBySize(Storage storage) {
        Nodes.run(storage, nodes -> {
            var positions = new ArrayList<EventPosition>();
            for (int count = 0; count < 20; count++) {
                positions.add(news(nodes, 0).ask(new Topic.Publish("x".repeat(60_000))));
            }

            var reader = nodes.follow(news(nodes, 1).events(positions.get(2)));
            nodes.follow(news(nodes, 1).events(positions.get(1))).expectError(EventPositionException.class);
            nodes.advance(Duration.ofSeconds(1));

            assertThat(reader.positions()).isEqualTo(positions.subList(3, 20));
            assertThatThrownBy(() -> news(nodes, 0).ask(new Topic.Publish("x".repeat(70_000))))
                    .isInstanceOf(ActorFailedException.class)
                    .hasMessageContaining("an event must not exceed 65536 bytes, but this one has 70005");
        });
    }

    @ParameterizedTest
    @EnumSource
    void deletionCompletesTheStreamAfterTheLastEvents(Storage storage) {
        Nodes.run(storage, nodes -> {
            var live = nodes.follow(news(nodes, 1).events(START));
            live.expectNothing(Duration.ofSeconds(1));

            news(nodes, 0).ask(new Topic.PublishAndDelete(List.of("a", "b")));
            nodes.advance(Duration.ofSeconds(5));
            var late = nodes.follow(news(nodes, 2).events(START));

            for (var reader : List.of(live, late)) {
                reader.expect("a");
                reader.expect("b");
                reader.expectCompletion();
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void deletionCompletesAStreamWithoutEvents(Storage storage) {
        Nodes.run(storage, nodes -> {
            var reader = nodes.follow(news(nodes, 1).events(START));
            reader.expectNothing(Duration.ofSeconds(1));

            news(nodes, 0).send(new Topic.PublishAndDelete(List.of()));

            reader.expectCompletion();
        });
    }

    @ParameterizedTest
    @EnumSource
    void aStreamWithoutEventsCompletesForAReaderThatConnectsAfterTheDeletion(Storage storage) {
        Nodes.run(storage, nodes -> {
            var position = news(nodes, 0).ask(new Topic.Position());
            news(nodes, 0).ask(new Topic.PublishAndDelete(List.of()));

            nodes.follow(news(nodes, 1).events(position)).expectCompletion();
        });
    }

    @ParameterizedTest
    @EnumSource
    void readingCreatesNoState(Storage storage) {
        Nodes.run(storage, nodes -> {
            nodes.follow(news(nodes, 1).events(START)).expectNothing(Duration.ofSeconds(5));

            assertThat(TopicRef.find(nodes.get(0), "news")).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource
    void aStreamNeverContinuesInAnotherIncarnation(Storage storage) {
        Nodes.run(storage, nodes -> {
            var old = news(nodes, 0).ask(new Topic.Publish("a"));
            var last = news(nodes, 0).ask(new Topic.Publish("b"));
            news(nodes, 0).ask(new Topic.PublishAndDelete(List.of()));
            var next = nodes.follow(news(nodes, 1).events(news(nodes, 0).ask(new Topic.Position())));
            next.expectNothing(Duration.ofSeconds(1));

            news(nodes, 0).ask(new Topic.Publish("c", "d", "e"));

            next.expect("c");
            nodes.follow(news(nodes, 1).events(last)).expectCompletion();
            nodes.follow(news(nodes, 1).events(old)).expectError(EventPositionException.class);
        });
    }

    @Test
    void theEventsOfADeletedActorLeaveTheJournal() {
        var journal = new MemoryJournal();
        Simulation.run(1, journal, simulation -> {
            TopicRef.of(simulation.system(), "news").ask(new Topic.PublishAndDelete(List.of("a")));
            simulation
                    .follow(TopicRef.of(simulation.system(), "only read").events(START))
                    .expectNothing(Duration.ofMinutes(5));
            simulation.crash();
            simulation.advance(Duration.ofMinutes(6));
        });

        try (var open = journal.open()) {
            assertThat(open.keys()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void waitingReadersDoNotKeepAnActorInMemory(Storage storage) {
        Nodes.run(storage, nodes -> {
            var position = news(nodes, 0).ask(new Topic.Publish("a"));
            var readers = IntStream.range(0, Nodes.COUNT)
                    .mapToObj(node -> nodes.follow(news(nodes, node).events(position)))
                    .toList();
            nodes.advance(Duration.ofSeconds(15)); // a new cluster first spreads its shards
            var changes = new ArrayList<String>();
            IntStream.range(0, Nodes.COUNT)
                    .mapToObj(nodes::get)
                    .distinct()
                    .forEach(each -> each.listen(record(changes)));

            nodes.advance(Duration.ofSeconds(70));
            assertThat(changes).isEmpty();
            news(nodes, 0).send(new Topic.Publish("b"));

            readers.forEach(each -> each.expect("b"));
            assertThat(changes).containsExactly("started");
        });
    }

    private static SystemListener record(List<String> changes) {
        return new SystemListener() {
            @Override
            public void actorStarted(ActorInfo actor) {
                changes.add("started");
            }
        };
    }

    @Test
    void aReaderFollowsAPassivatedActorToItsNextNodeAndDelaysNoShutdown() {
        ClusterSimulation.run(1, 4, cluster -> {
            var topics = numbers(12).stream()
                    .map(each -> TopicRef.of(cluster.node(0), each))
                    .toList();
            var readers = topics.stream()
                    .map(each -> cluster.follow(each.events(each.ask(new Topic.Publish("a")))))
                    .toList();
            numbers(12)
                    .forEach(each ->
                            cluster.follow(TopicRef.of(cluster.node(3), each).events(START)));
            cluster.advance(Duration.ofSeconds(5));

            var start = cluster.now();
            cluster.leave(3);
            assertThat(cluster.now().minus(start)).isLessThan(Duration.ofSeconds(4));
            cluster.join();
            cluster.advance(Duration.ofSeconds(15));
            topics.forEach(each -> each.send(new Topic.Publish("b")));

            readers.forEach(each -> each.expect("b"));
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aReaderFollowsAnActorWithConsistencyOneToANewNode(int replicas) {
        ClusterSimulation.run(1, 2, cluster -> {
            var scope = ClusterScope.replicas(replicas).consistency(Consistency.ONE);
            var topics = new ArrayList<TopicRef>();
            var readers = new ArrayList<EventProbe<String>>();
            for (int number = 0; number < 24; number++) {
                var spec = TopicRef.spec("plain")
                        .scope(number % 4 < 2 ? scope : scope.passivateAfter(Duration.ofSeconds(1)));
                var topic = cluster.node(0).actor("plain" + number, spec);
                var position = topic.ask(number % 2 == 0 ? new Topic.Publish("a") : new Topic.Publish());
                topics.add(topic);
                readers.add(cluster.follow(topic.events(position)));
            }
            cluster.advance(Duration.ofSeconds(3));

            cluster.join();
            cluster.join();
            cluster.advance(Duration.ofSeconds(5));
            topics.forEach(each -> each.ask(new Topic.Publish("b")));

            readers.forEach(each -> each.expect("b"));
        });
    }

    @Test
    void theReaderOfAnActorThatLosesASplitBrainGetsAnError() {
        ClusterSimulation.run(1, 3, cluster -> {
            cluster.isolate(0);
            cluster.advance(Duration.ofSeconds(20));
            var topics = IntStream.range(0, 2)
                    .mapToObj(node -> cluster.node(node)
                            .actor("plain", TopicRef.spec("plain").scope(ClusterScope.cluster())))
                    .toList();
            var readers = topics.stream()
                    .map(each -> cluster.follow(each.events(each.ask(new Topic.Publish("a")))))
                    .toList();
            cluster.advance(Duration.ofSeconds(1));

            cluster.heal();
            cluster.advance(Duration.ofSeconds(20));
            topics.getFirst().ask(new Topic.Publish("b"));
            cluster.advance(Duration.ofSeconds(1));

            int winner = readers.getFirst().received().isEmpty() ? 1 : 0;
            readers.get(winner).expect("b");
            readers.get(1 - winner).expectError(EventPositionException.class);
        });
    }

    @Test
    void aPositionIsNotReusedAfterTheJournalLosesCommits() {
        ClusterSimulation.runWithSharedJournal(1, 3, cluster -> {
            var topic = TopicRef.of(cluster.node(0), "news");
            var kept = topic.ask(new Topic.Publish("a"));
            cluster.keepSharedJournal();
            var lost = topic.ask(new Topic.Publish("lost"));
            var waiting = cluster.follow(topic.events(lost));
            waiting.expectNothing(Duration.ofSeconds(1));

            cluster.restoreSharedJournal();
            cluster.advance(Duration.ofSeconds(20));
            var second = topic.ask(new Topic.Publish("b"));

            assertThat(second)
                    .isNotEqualTo(lost)
                    .extracting(EventPosition::number)
                    .isEqualTo(2L);
            assertThat(waiting.expectError(EventPositionException.class)).hasMessageContaining("restored");
            cluster.follow(topic.events(kept)).expect("b");
        });
    }

    @Test
    void theStreamOfAnActorWithoutAKeySurvivesAStopAndCompletesWithItsDeletion() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var spec = TopicRef.spec("plain").mailbox(Mailbox.bounded(1, Mailbox.WhenFull.DROP_OLDEST));
            var stopped = simulation.actor("plain", spec);
            stopped.send(new Topic.Publish("a"));
            var reader = simulation.follow(stopped.events(START));
            reader.expect("a");
            simulation.system().stop(stopped);
            reader.expectNothing(Duration.ofMinutes(1));

            simulation.actor("plain", spec).send(new Topic.PublishAndDelete(List.of("b")));

            reader.expect("b");
            reader.expectCompletion();
            assertThat(simulation.events().received(SystemEvent.DeadLetter.class))
                    .isEmpty();
        });
    }

    @Test
    void anActorWithoutReplicasCanBeReadFromEveryNode() {
        ClusterSimulation.run(1, 3, cluster -> {
            var topics = IntStream.range(0, 3)
                    .mapToObj(node -> cluster.node(node)
                            .actor("plain", TopicRef.spec("plain").scope(ClusterScope.cluster())))
                    .toList();
            var readers = topics.stream()
                    .map(each -> cluster.follow(each.events(START)))
                    .toList();
            cluster.advance(Duration.ofSeconds(1));

            topics.getFirst().send(new Topic.PublishAndDelete(List.of("a")));

            for (var reader : readers) {
                reader.expect("a");
                reader.expectCompletion();
            }
        });
    }

    @Test
    void anActorThatWasSpawnedWithoutDurabilityHasNoEvents() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var topic = simulation.actor("plain", TopicRef.spec("plain").durable(false));

            assertThatThrownBy(() -> topic.ask(new Topic.Publish("a"))).hasMessageContaining("durable(false)");
            simulation.follow(topic.events(START)).expectError(UnhandledMessageException.class);
        });
    }

    @Test
    void theInspectorListsTheNewestEvents() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var position = TopicRef.of(simulation.system(), "news").ask(new Topic.Publish("secret"));

            var report = simulation.await(simulation.system().inspector().actor("/topic-news"));

            assertThat(report.orElseThrow().state())
                    .extracting(StateField::name)
                    .containsExactly("@events");
            assertThat(report.toString()).contains(position.text()).doesNotContain("secret");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1", "-1", "0\n", "a-b-1", "0000000000000002-0000000000000001-99999999999999999999"})
    void aMalformedPositionIsRejected(String text) {
        assertThatThrownBy(() -> new EventPosition(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("an event position must be")
                .hasMessageNotContaining("\n");
    }
}
