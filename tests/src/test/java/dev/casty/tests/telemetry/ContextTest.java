package dev.casty.tests.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.testkit.Simulation;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetContext;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Script;
import dev.casty.tests.puppet.Simulations;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Checks that a listener's context is propagated with every kind of message. */
class ContextTest {
    private static final Duration SOON = Duration.ofMillis(10);

    /** Runs an action in an actor while "start" is bound to the sender's thread, and checks the recorded notes. */
    private static void assertNotes(BiConsumer<ContextListener, PuppetContext> action, Script script, String... noted) {
        Simulations.forEachSeed(sim -> {
            script.forget();
            var trail = new ContextListener();
            sim.system().listen(trail);
            var puppet = sim.system().actor("puppet", PuppetRef.spec(script));
            trail.bind("start");
            puppet.send(new Puppet.Act(ctx -> action.accept(trail, ctx)));
            sim.advance(Duration.ofSeconds(1));
            trail.bind("");
            assertThat(script.log()).contains(noted);
        });
    }

    private static Puppet.Act noting(ContextListener trail, Script script) {
        return new Puppet.Act(ctx -> script.note(trail.bound()));
    }

    @Test
    void theContextFollowsSendsAndAsksBetweenActors() {
        var script = new Script();
        assertNotes(
                (trail, ctx) -> {
                    var other = ctx.actor("other", PuppetRef.spec(new Script()));
                    other.send(noting(trail, script));
                    var reply = other.ask(new Puppet.Compute(_ -> trail.bound()));
                    script.note("asked " + reply);
                    script.note("still " + trail.bound());
                },
                script,
                "start>Puppet.Act>Puppet.Act",
                "asked start>Puppet.Act>Puppet.Compute",
                "still start>Puppet.Act");
    }

    @Test
    void theContextFollowsPipeToSelf() {
        var script = new Script();
        assertNotes(
                (trail, ctx) -> {
                    var other = ctx.actor("other", PuppetRef.spec(new Script()));
                    ctx.pipeToSelf(
                            other.askAsync(new Puppet.Compute(_ -> trail.bound())),
                            (self, reply) -> script.note(reply + " then " + trail.bound()),
                            (self, failure) -> script.note(failure.toString()));
                },
                script,
                "start>Puppet.Act>Puppet.Compute then start>Puppet.Act>pipeToSelf");
    }

    @Test
    void theContextFollowsTimers() {
        var script = new Script();
        assertNotes((trail, ctx) -> ctx.schedule(SOON, noting(trail, script)), script, "start>Puppet.Act>Puppet.Act");
    }

    @Test
    void theContextFollowsStashedMessages() {
        var script = new Script();
        var open = new AtomicBoolean();
        Simulations.forEachSeed(sim -> {
            open.set(false);
            script.forget();
            var trail = new ContextListener();
            sim.system().listen(trail);
            var puppet = sim.system().actor("puppet", PuppetRef.spec(script));
            trail.bind("start");
            puppet.send(stashing(open, trail, script));
            trail.bind("later");
            open(sim, puppet, open);
            trail.bind("");
            assertThat(script.log()).contains("start>Puppet.Act");
        });
    }

    private static Puppet.Act stashing(AtomicBoolean open, ContextListener trail, Script script) {
        return new Puppet.Act(ctx -> {
            if (open.get()) {
                script.note(trail.bound());
            } else {
                ctx.stash();
            }
        });
    }

    private static void open(Simulation sim, PuppetRef puppet, AtomicBoolean open) {
        puppet.ask(new Puppet.Act(ctx -> {
            open.set(true);
            ctx.unstashAll();
        }));
        sim.runUntilIdle();
    }
}
