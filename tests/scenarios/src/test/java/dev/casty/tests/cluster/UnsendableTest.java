package dev.casty.tests.cluster;

import static dev.casty.tests.patience.SimulatedClusters.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorFailedException;
import dev.casty.SystemEvent;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/**
 * The messages and replies of a durable actor are serialized after its handler has returned, so the handler cannot
 * catch a failure.
 */
class UnsendableTest {
    private static final int TOO_MANY_BYTES = 5 << 20;

    private static TypistRef typistOf(ClusterSystem node, String name) {
        var typist =
                node.actor(name, TypistRef.spec().scope(ClusterScope.cluster().onThisNode()));
        typist.ask(new Typist.Write("ready"));
        return typist;
    }

    private static TypistRef seenFrom(ClusterSystem node, String name) {
        return node.actor(name, TypistRef.spec().scope(ClusterScope.cluster()));
    }

    @Test
    void anUnserializableReplyAffectsOnlyItsCaller() {
        ClusterSimulation.run(1, 2, cluster -> {
            typistOf(cluster.node(0), "answering");
            var typist = seenFrom(cluster.node(1), "answering");
            for (var text : new String[] {"torn", "burnt"}) {
                var replies = new ArrayList<CompletableFuture<Typist.Page>>();
                for (int i = 0; i < 20; i++) {
                    replies.add(typist.askAsync(new Typist.Write(i == 5 ? text : "fine")));
                }
                eventually(cluster, () -> assertThat(replies).allMatch(CompletableFuture::isDone));
                assertThatThrownBy(replies.remove(5)::join)
                        .hasCauseInstanceOf(ActorFailedException.class)
                        .hasMessageContaining("with a reply that can't be sent to another node")
                        .hasMessageContaining("a " + text + " page");
                assertThat(replies)
                        .allSatisfy(each -> assertThat(each.join().text()).isEqualTo("fine"));
            }
        });
    }

    @Test
    void anUnsendableMessageBecomesADeadLetterAndTheActorContinues() {
        ClusterSimulation.run(1, 2, cluster -> {
            var letters = new CopyOnWriteArrayList<SystemEvent.DeadLetter>();
            cluster.node(0).events().subscribe(SystemEvent.DeadLetter.class, letters::add);
            var sender = typistOf(cluster.node(0), "sending");
            typistOf(cluster.node(1), "reading");
            var reader = seenFrom(cluster.node(0), "reading");

            reader.ask(new Typist.Write("found"));

            assertThat(sender.ask(new Typist.Forward(reader, TOO_MANY_BYTES))).isEqualTo(2);

            eventually(cluster, () -> assertThat(letters).isNotEmpty());
            assertThat(letters.getFirst().reason())
                    .contains("could not be sent")
                    .contains("maxMessageBytes");
            assertThat(sender.ask(new Typist.Forward(reader, 1))).isEqualTo(3);
        });
    }

    @Test
    void anActorIsNotSpawnedWithArgumentsThatAreTooLargeForAMessage() {
        ClusterSimulation.run(1, 2, cluster -> {
            var spec = LedgerRef.spec("x".repeat(TOO_MANY_BYTES)).scope(ClusterScope.cluster());
            for (int each = 0; each < 2; each++) {
                var ledger = cluster.node(each).actor("large-" + each, spec);
                assertThatThrownBy(() -> ledger.ask(new Ledger.Where(), Duration.ofMinutes(1)))
                        .isInstanceOf(UnknownTypeException.class)
                        .hasMessageContaining("maxMessageBytes");
            }
        });
    }
}
