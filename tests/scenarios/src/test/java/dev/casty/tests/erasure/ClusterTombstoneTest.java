package dev.casty.tests.erasure;

import static dev.casty.tests.erasure.Markers.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorStoppedException;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.RequestRetention;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.SharedMemoryJournal;
import dev.casty.tests.patience.PatientCluster;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster stores an actor's constructor arguments with its state, but not with the tombstone of an erased one. */
@Slow
class ClusterTombstoneTest {
    @Actor
    @Durable
    @RequestRetention(time = "1h")
    static final class Guest {
        record Visit() {}

        record Forget(boolean erases) {}

        final transient String name;
        int visits;

        Guest(String name) {
            this.name = name;
        }

        @On
        String visit(Visit visit) {
            return name + " " + ++visits;
        }

        @On
        void forget(Forget forget, ClusterTombstoneTest_GuestContext ctx) {
            if (forget.erases()) {
                ctx.erase();
            }
            ctx.deleteState();
        }
    }

    private final SharedMemoryJournal journal = new SharedMemoryJournal();

    @Test
    void anErasedActorLeavesNoConstructorArgument() {
        withGuest(NAME, guest -> guest.once("first").ask(new Guest.Visit()));
        assertThat(Markers.in(journal)).isNotEmpty();

        withGuest(NAME, guest -> guest.once("last").ask(new Guest.Forget(true)));

        assertThat(Markers.in(journal)).isEmpty();
        withGuest("Ada", guest -> {
            assertThat(guest.ask(new Guest.Visit())).isEqualTo("Ada 1");
            guest.once("last").ask(new Guest.Forget(true)); // a repetition, which the tombstone has remembered
            assertThat(guest.ask(new Guest.Visit())).isEqualTo("Ada 2");
        });
    }

    @Test
    void withoutAnErasureAMessageStartsTheNextIncarnation() {
        withGuest("Ada", guest -> {
            guest.once("first").ask(new Guest.Visit());
            guest.once("last").ask(new Guest.Forget(false));

            assertThat(guest.ask(new Guest.Visit())).isEqualTo("Ada 1");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anErasedActorMustBeSpawnedAgainAlsoAfterAFailover(boolean hasSharedJournal) {
        Consumer<ClusterSimulation> test = sim -> {
            var scope = hasSharedJournal ? ClusterScope.cluster() : ClusterScope.replicas(3);
            var guest = sim.node(0)
                    .actor("guest", ClusterTombstoneTest_GuestRef.spec(NAME).scope(scope));
            guest.once("first").ask(new Guest.Visit());
            guest.once("last").ask(new Guest.Forget(true));
            assertThatThrownBy(() -> guest.ask(new Guest.Visit())).isInstanceOf(ActorStoppedException.class);

            for (int node = 1; node < sim.size(); node++) {
                sim.kill(node);
                sim.advance(Duration.ofSeconds(20));
                sim.restart(node);
                sim.advance(Duration.ofSeconds(20));
            }

            assertThatThrownBy(() -> guest.ask(new Guest.Visit())).isInstanceOf(ActorStoppedException.class);
            var next = sim.node(1)
                    .actor("guest", ClusterTombstoneTest_GuestRef.spec("Ada").scope(scope));
            assertThat(next.ask(new Guest.Visit())).isEqualTo("Ada 1");
        };
        if (hasSharedJournal) {
            ClusterSimulation.runWithSharedJournal(1, 3, test);
        } else {
            ClusterSimulation.run(1, 3, test);
        }
    }

    private void withGuest(String name, Consumer<ClusterTombstoneTest_GuestRef> work) {
        try (var node =
                ClusterSystem.start(PatientCluster.config().journal(journal).build())) {
            work.accept(
                    node.actor("guest", ClusterTombstoneTest_GuestRef.spec(name).scope(ClusterScope.cluster())));
        }
    }
}
