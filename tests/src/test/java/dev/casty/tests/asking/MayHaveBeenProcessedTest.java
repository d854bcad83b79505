package dev.casty.tests.asking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorContext;
import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.AskException;
import dev.casty.AskTimeoutException;
import dev.casty.Mailbox;
import dev.casty.MailboxFullException;
import dev.casty.UnhandledMessageException;
import dev.casty.testkit.Simulation;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Script;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A failed ask is reported as unprocessed only if no handler has run for it. */
class MayHaveBeenProcessedTest {
    private static final Puppet.Stage STAGE = new Puppet.Stage(ctx -> CompletableFuture.completedFuture("reply"));

    @Test
    void anAskToAStoppedActorIsUnprocessed() {
        Simulation.run(1, sim -> {
            var puppet = puppet(sim);
            sim.system().stop(puppet);
            sim.runUntilIdle();

            assertFailure(sim, puppet.askAsync(STAGE), ActorStoppedException.class, false);
        });
    }

    @Test
    void aStashedAskMayHaveBeenProcessedWhenTheActorStops() {
        Simulation.run(1, sim -> {
            var puppet = puppet(sim);
            var reply = puppet.askAsync(new Puppet.Act(ActorContext::stash));
            sim.runUntilIdle();
            sim.system().stop(puppet);

            assertFailure(sim, reply, ActorStoppedException.class, true);
        });
    }

    @Test
    void anAskWithoutAHandlerIsUnprocessedUnlessItWasStashed() {
        Simulation.run(1, sim -> {
            var puppet = puppet(sim);
            var stashed = puppet.askAsync(new Puppet.Stage(ctx -> {
                ctx.stash();
                return new CompletableFuture<>();
            }));
            puppet.send(new Puppet.Act(ctx -> {
                ctx.become(new Puppet.Loud(new Script()));
                ctx.unstashAll();
            }));

            assertFailure(sim, stashed, UnhandledMessageException.class, true);
            assertFailure(sim, puppet.askAsync(STAGE), UnhandledMessageException.class, false);
        });
    }

    @Test
    void anAskThatIsDroppedFromAFullMailboxIsUnprocessed() {
        Simulation.run(1, sim -> {
            var spec = PuppetRef.spec(new Script()).mailbox(Mailbox.bounded(1, Mailbox.WhenFull.DROP_OLDEST));
            var puppet = sim.system().actor("puppet", spec);
            var dropped = puppet.askAsync(STAGE);
            puppet.send(new Puppet.Note("newer"));

            assertFailure(sim, dropped, MailboxFullException.class, false);
        });
    }

    @Test
    void anAskThatFailsOrTimesOutMayHaveBeenProcessed() {
        Simulation.run(1, sim -> {
            var puppet = puppet(sim);
            var failed = puppet.askAsync(new Puppet.Act(ctx -> {
                throw new MailboxFullException("of another actor");
            }));
            var late = puppet.askAsync(new Puppet.Defer((ctx, replyTo) -> {}), Duration.ofSeconds(1));
            sim.advance(Duration.ofSeconds(1));

            assertFailure(sim, failed, ActorFailedException.class, true);
            assertFailure(sim, late, AskTimeoutException.class, true);
        });
    }

    private static PuppetRef puppet(Simulation sim) {
        return sim.system().actor("puppet", PuppetRef.spec(new Script()));
    }

    private static void assertFailure(
            Simulation sim, CompletableFuture<?> reply, Class<? extends AskException> type, boolean processed) {
        sim.runUntilIdle();
        assertThat(reply.exceptionNow())
                .isInstanceOfSatisfying(
                        type,
                        failure -> assertThat(failure.mayHaveBeenProcessed()).isEqualTo(processed));
    }
}
