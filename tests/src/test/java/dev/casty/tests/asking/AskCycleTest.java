package dev.casty.tests.asking;

import static dev.casty.tests.puppet.Quietly.quietly;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.casty.ActorFailedException;
import dev.casty.ActorSystem;
import dev.casty.AskCycleException;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.testkit.Simulation;
import dev.casty.tests.patience.PatientSystem;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Recorder;
import dev.casty.tests.puppet.Script;
import dev.casty.tests.puppet.Simulations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Checks that ask cycles are detected immediately, and without false positives. */
@Slow
class AskCycleTest {
    @Test
    void anActorThatAsksItselfGetsACycleException() {
        Simulations.forEachSeed(sim -> {
            var a = puppet(sim.system(), "a");
            var begin = sim.now();
            var cycle = rootOf(() -> a.ask(new Puppet.Act(ctx -> ctx.self().ask(new Puppet.Note("me")))));
            assertThat(cycle).isInstanceOf(AskCycleException.class).hasMessageContaining("/a asks /a (Puppet.Note)");
            assertThat(sim.now()).isEqualTo(begin);
        });
    }

    @Test
    void twoActorsThatAskEachOtherGetACycleException() {
        Simulations.forEachSeed(sim -> {
            var a = puppet(sim.system(), "a");
            var b = puppet(sim.system(), "b");
            var begin = sim.now();
            var cycle = rootOf(() -> a.ask(asking(b, asking(a, new Puppet.Act(ctx -> {})))));
            assertThat(cycle)
                    .isInstanceOf(AskCycleException.class)
                    .hasMessageContaining("/b asks /a (Puppet.Act) asks /b (Puppet.Act)");
            assertThat(sim.now()).isEqualTo(begin);
        });
    }

    @Test
    void theExceptionNamesAllThreeActorsOfACycle() {
        Simulations.forEachSeed(sim -> {
            var a = puppet(sim.system(), "a");
            var b = puppet(sim.system(), "b");
            var c = puppet(sim.system(), "c");
            var cycle = rootOf(() -> a.ask(asking(b, asking(c, asking(a, new Puppet.Act(ctx -> {}))))));
            assertThat(cycle)
                    .isInstanceOf(AskCycleException.class)
                    .hasMessageContaining("/c asks /a (Puppet.Act) asks /b (Puppet.Act) asks /c (Puppet.Act)");
        });
    }

    @Test
    void theAskThatWouldCloseTheCycleIsNotDelivered() {
        Simulations.forEachSeed(sim -> {
            var script = new Script();
            var a = sim.system().actor("a", PuppetRef.spec(script));
            var b = puppet(sim.system(), "b");
            a.ask(asking(b, new Puppet.Act(ctx -> quietly(() -> a.ask(new Puppet.Note("cycle"))))));
            sim.advance(Duration.ofMinutes(1));
            assertThat(script.log()).containsExactly("start#1");
        });
    }

    @Test
    void cyclesAreDetectedOnRealThreads() {
        try (var system = PatientSystem.create()) {
            var a = puppet(system, "a");
            var b = puppet(system, "b");
            var cycle = rootOf(() -> a.ask(asking(b, asking(a, new Puppet.Act(ctx -> {})))));
            assertThat(cycle).isInstanceOf(AskCycleException.class);
        }
    }

    @Test
    void anActorThatDefersItsReplyCanBeAskedMeanwhile() {
        Simulations.forEachSeed(sim -> {
            var a = puppet(sim.system(), "a");
            var b = puppet(sim.system(), "b");
            // a's handler returns without replying, so b can ask a before it completes the ReplyTo.
            var reply = a.askAsync(new Puppet.Defer((ctx, replyTo) ->
                    b.send(new Puppet.Act(_ -> replyTo.send("got " + a.ask(new Puppet.Compute(itself -> 3)))))));
            sim.runUntilIdle();
            assertThat(reply).isCompletedWithValue("got 3");
        });
    }

    @Test
    void aCycleThatAThirdActorCanBreakIsNotReported() {
        Simulations.forEachSeed(sim -> {
            var a = puppet(sim.system(), "a");
            var b = puppet(sim.system(), "b");
            var c = puppet(sim.system(), "c");
            var answer = new AtomicReference<Object>();
            // b passes a's ReplyTo to c and then asks a, which is unblocked as soon as c replies.
            a.ask(new Puppet.Act(ctx -> b.ask(new Puppet.Defer((_, replyTo) -> {
                c.send(new Puppet.Act(that -> replyTo.send("from c")));
                answer.set(a.ask(new Puppet.Compute(self -> "from a")));
            }))));
            sim.runUntilIdle();
            assertThat(answer.get()).isEqualTo("from a");
        });
    }

    @Test
    void acyclicAsksAreNeverReportedAsACycle() {
        Seeds.forEach(Depth.scaled(300), seed -> {
            Simulation.run(seed, sim -> {
                var random = new SplittableRandom(sim.seed());
                var events = new Recorder(sim.system());
                var refs = new ArrayList<PuppetRef>();
                for (int i = 0; i < 6; i++) {
                    refs.add(puppet(sim.system(), "p" + i));
                }
                var answered = new AtomicInteger();
                for (int i = 0; i < 20; i++) {
                    int first = random.nextInt(6);
                    refs.get(first).send(chain(refs, first, random.split(), answered));
                }
                sim.advance(Duration.ofMinutes(1));
                assertThat(events.all()).isEmpty();
                assertThat(answered.get()).isEqualTo(20);
            });
        });
    }

    /** Only asks actors with a higher index, so that no cycle can form. */
    private static Puppet.Act chain(
            ArrayList<PuppetRef> refs, int from, SplittableRandom random, AtomicInteger answered) {
        return new Puppet.Act(ctx -> {
            for (int next = from + 1; next < refs.size(); next++) {
                if (random.nextBoolean()) {
                    refs.get(next).ask(chain(refs, next, random, new AtomicInteger()));
                }
            }
            answered.incrementAndGet();
        });
    }

    private static Puppet.Act asking(PuppetRef other, Puppet.Act message) {
        return new Puppet.Act(ctx -> other.ask(message));
    }

    private static Throwable rootOf(Runnable ask) {
        var thrown = catchThrowable(ask::run);
        while (thrown instanceof ActorFailedException && thrown.getCause() != null) {
            thrown = thrown.getCause();
        }
        return thrown;
    }

    private static PuppetRef puppet(ActorSystem system, String name) {
        return system.actor(name, PuppetRef.spec(new Script()));
    }
}
