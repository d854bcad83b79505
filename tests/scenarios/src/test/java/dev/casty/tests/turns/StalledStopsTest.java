package dev.casty.tests.turns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorStoppedException;
import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Prefix;
import dev.casty.tests.fixtures.Storage;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that an actor which always unstashes and stops is not started again forever for the same message. */
class StalledStopsTest {
    private static final Duration MOMENT = Duration.ofMillis(500);
    private static final Duration LONG = Duration.ofMinutes(1);

    record Write() {}

    record Reconnect(int attemptsLeft) {}

    /** Stashes its messages while it connects, which never succeeds. */
    @Actor
    @Keyed("turn_link")
    @Prefix("Link")
    static final class Link {
        Link(String name) {}

        @OnStart
        void start(LinkContext ctx) {
            ctx.schedule(MOMENT, new Reconnect(1));
        }

        @On
        void write(Write write, LinkContext ctx) {
            ctx.stash();
        }

        @On
        void reconnect(Reconnect attempt, LinkContext ctx) {
            ctx.unstashAll();
            if (attempt.attemptsLeft() == 0) {
                ctx.stop();
            } else {
                ctx.schedule(MOMENT, new Reconnect(attempt.attemptsLeft() - 1));
            }
        }
    }

    private static void assertThatALinkGivesUp(ActorSystem system) {
        var link = LinkRef.of(system, "1");
        for (int round = 0; round < 2; round++) {
            assertThatThrownBy(() -> link.ask(new Write())).isInstanceOf(ActorStoppedException.class);
            link.send(new Write());
        }
    }

    @ParameterizedTest
    @EnumSource
    void anActorThatNeverGetsPastItsFirstMessageIsNotStartedAgainForIt(Storage storage) {
        storage.simulate(
                1,
                simulation -> assertThatALinkGivesUp(simulation.system()),
                cluster -> assertThatALinkGivesUp(cluster.node(1)));
    }

    /** Like {@link Link}, but its state changes with each attempt. */
    @Actor
    @Durable
    @Keyed("turn_uplink")
    @Prefix("Uplink")
    static final class Uplink {
        record Failures() {}

        int failures;

        Uplink(String name) {}

        @OnStart
        void start(UplinkContext ctx) {
            ctx.schedule(MOMENT, new Reconnect(0));
        }

        @On
        void write(Write write, UplinkContext ctx) {
            ctx.stash();
        }

        @On
        void reconnect(Reconnect attempt, UplinkContext ctx) {
            failures++;
            ctx.unstashAll();
            ctx.stop();
        }

        @On
        int failures(Failures question) {
            return failures;
        }
    }

    private static void assertThatAnUplinkGivesUp(ActorSystem system) {
        var uplink = UplinkRef.of(system, "1");
        for (int round = 0; round < 3; round++) {
            assertThatThrownBy(() -> uplink.ask(new Write(), LONG)).isInstanceOf(ActorStoppedException.class);
        }
        assertThat(uplink.ask(new Uplink.Failures())).isEqualTo(1 + 2 + 2);
    }

    @ParameterizedTest
    @EnumSource
    void anActorWithAStateGetsTwoAttemptsToGetPastItsFirstMessage(Storage storage) {
        storage.simulate(
                1,
                simulation -> assertThatAnUplinkGivesUp(simulation.system()),
                cluster -> assertThatAnUplinkGivesUp(cluster.node(1)));
    }
}
