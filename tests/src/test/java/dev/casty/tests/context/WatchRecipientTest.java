package dev.casty.tests.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.Recipient;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.cluster.ClusterScope;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Script;
import dev.casty.tests.puppet.StoredPuppet;
import dev.casty.tests.puppet.StoredPuppetRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks death watch through a {@link Recipient}. */
class WatchRecipientTest {
    /** Stores its subscribers, and drops those that stop. */
    @Actor
    @Durable
    static final class Room {
        record Join(Recipient<StoredPuppet.Run> member) {}

        record Ignore(Recipient<StoredPuppet.Run> member) {}

        record Left(Recipient<StoredPuppet.Run> member) {}

        record Count() {}

        List<Recipient<StoredPuppet.Run>> members = new ArrayList<>();

        @OnStart
        void start(WatchRecipientTest_RoomContext ctx) {
            members.forEach(each -> ctx.watchRecipient(each, new Left(each)));
        }

        @On
        void join(Join join, WatchRecipientTest_RoomContext ctx) {
            members.add(join.member());
            ctx.watchRecipient(join.member(), new Left(join.member()));
        }

        @On
        void ignore(Ignore ignore, WatchRecipientTest_RoomContext ctx) {
            ctx.unwatchRecipient(ignore.member());
        }

        @On
        void left(Left left) {
            members.remove(left.member());
        }

        @On
        int count(Count query) {
            return members.size();
        }
    }

    @Test
    void aRecipientFromDurableStateCanBeWatchedAndUnwatched() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            join(sim.actor("room", WatchRecipientTest_RoomRef.spec()), sim.system());
            sim.restart();
            var ada = member(sim.system(), "ada");
            var bob = member(sim.system(), "bob");
            var room = sim.actor("room", WatchRecipientTest_RoomRef.spec());

            room.ask(new Room.Ignore(bob.as(StoredPuppet.Run.class)));
            sim.system().stop(bob);
            sim.runUntilIdle();
            assertThat(room.ask(new Room.Count())).isEqualTo(2);
            sim.system().stop(ada);
            sim.runUntilIdle();
            assertThat(room.ask(new Room.Count())).isEqualTo(1);
        });
    }

    @Test
    void soCanARecipientOnAnotherNode() {
        ClusterSimulation.run(1, 2, cluster -> {
            var spec = WatchRecipientTest_RoomRef.spec();
            cluster.node(0)
                    .actor("room", spec.scope(ClusterScope.cluster().onThisNode()))
                    .ask(new Room.Count());
            var node = cluster.node(1);
            var room = node.actor("room", spec.scope(ClusterScope.cluster()));
            join(room, node);

            room.ask(new Room.Ignore(member(node, "bob").as(StoredPuppet.Run.class)));
            node.stop(member(node, "bob"));
            cluster.advance(Duration.ofSeconds(1));
            assertThat(room.ask(new Room.Count())).isEqualTo(2);
            node.stop(member(node, "ada"));
            cluster.advance(Duration.ofSeconds(1));
            assertThat(room.ask(new Room.Count())).isEqualTo(1);
        });
    }

    @Test
    void aRecipientWithoutAnActorIsRejected() {
        Simulation.run(1, sim -> {
            var puppet = sim.actor("puppet", PuppetRef.spec(new Script()));
            Recipient<String> lambda = text -> {};
            assertThatThrownBy(() -> puppet.ask(
                            new Puppet.Defer((ctx, replyTo) -> ctx.watchRecipient(replyTo, new Puppet.Note("gone")))))
                    .hasRootCauseInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("must be an actor's ref or the result of ref.as(...), but was a ReplyTo");
            assertThatThrownBy(() -> puppet.ask(new Puppet.Act(ctx -> ctx.unwatchRecipient(lambda))))
                    .hasRootCauseInstanceOf(IllegalArgumentException.class);
        });
    }

    private static void join(WatchRecipientTest_RoomRef room, ActorSystem system) {
        for (var name : List.of("ada", "bob")) {
            room.ask(new Room.Join(member(system, name).as(StoredPuppet.Run.class)));
        }
    }

    private static StoredPuppetRef member(ActorSystem system, String name) {
        return system.actor(name, StoredPuppetRef.spec());
    }
}
