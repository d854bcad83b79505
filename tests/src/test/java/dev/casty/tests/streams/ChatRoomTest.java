package dev.casty.tests.streams;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.depth.Depth;
import dev.casty.journal.MemoryJournal;
import dev.casty.stream.EventPosition;
import dev.casty.testkit.EventProbe;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.Storage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A chat room whose visitors each see the whole conversation once and in order, whichever nodes fail. */
class ChatRoomTest {
    /** A browser that stays connected to one node, and resumes from its last position when that node restarts. */
    private static final class Visitor {
        private final Nodes nodes;
        private final int node;
        private final List<String> screen;

        private EventPosition position;
        private ActorSystem connectedTo;
        private EventProbe<Room.Said> stream;

        Visitor(Nodes nodes, int node) {
            this.nodes = nodes;
            this.node = node;
            var transcript = lobby(nodes.get(node)).ask(new Room.Enter(), Duration.ofSeconds(30));
            screen = new ArrayList<>(transcript.lines());
            position = transcript.position();
            connectedTo = nodes.get(node);
            stream = nodes.follow(lobby(connectedTo).events(position));
        }

        void reconnectIfRestarted() {
            if (connectedTo != nodes.get(node)) {
                stream.received().forEach(each -> screen.add(each.text()));
                position = stream.positions().isEmpty()
                        ? position
                        : stream.positions().getLast();
                connectedTo = nodes.get(node);
                stream = nodes.follow(lobby(connectedTo).events(position));
            }
        }

        List<String> screen() {
            var all = new ArrayList<>(screen);
            stream.received().forEach(each -> all.add(each.text()));
            return all;
        }
    }

    private static RoomRef lobby(ActorSystem system) {
        return RoomRef.of(system, "lobby");
    }

    @ParameterizedTest
    @EnumSource
    void everyVisitorSeesTheWholeConversation(Storage storage) {
        Nodes.run(storage, Depth.of(1, storage == Storage.FILE ? 50 : 8, 1_000), ChatRoomTest::chat);
    }

    private static void chat(Nodes nodes) {
        var random = new SplittableRandom(nodes.seed());
        lobby(nodes.get(0)).ask(new Room.Say("welcome"));
        var visitors = IntStream.range(0, Nodes.COUNT)
                .mapToObj(node -> new Visitor(nodes, node))
                .toList();
        var acknowledged = new CopyOnWriteArrayList<String>();
        for (int line = 0; line < 40; line++) {
            var text = "line " + line;
            var _ = lobby(nodes.get(random.nextInt(Nodes.COUNT)))
                    .askAsync(new Room.Say(text))
                    .thenRun(() -> acknowledged.add(text));
            nodes.advance(Duration.ofMillis(random.nextInt(4)));
            if (line % 12 == 11) {
                nodes.bounce(random.nextInt(Nodes.COUNT), random.nextInt(3) == 0);
                visitors.forEach(Visitor::reconnectIfRestarted);
            }
        }
        nodes.advance(Duration.ofSeconds(15));

        var conversation = lobby(nodes.get(0)).ask(new Room.Enter()).lines();
        assertThat(acknowledged).isNotEmpty();
        assertThat(conversation).containsAll(acknowledged);
        assertThat(visitors).allSatisfy(each -> assertThat(each.screen()).isEqualTo(conversation));
    }

    @Test
    void aVisitorFollowsFromTheTranscript() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            // region probe
            var room = RoomRef.of(simulation.system(), "lobby");
            room.ask(new Room.Say("before"));
            var transcript = room.ask(new Room.Enter());
            var events = simulation.follow(room.events(transcript.position()));

            room.send(new Room.Say("after"));

            events.expect(new Room.Said("after"));
            events.expectNothing(Duration.ofMinutes(1));
            // endregion probe
        });
    }
}
