package dev.casty.tests.context;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.SystemEvent;
import dev.casty.depth.CapturedLog;
import dev.casty.testkit.Simulation;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** The pending notices and callbacks of an actor that stops normally are not logged. */
class QuietStopTest {
    @Test
    void aCanceledNoticeIsNoDeadLetter() {
        assertThat(deadLettersOf((sim, actor) -> {
                    var other = sim.system().actor("other", PuppetRef.spec(new Script()));
                    sim.system().stop(other);
                    sim.runUntilIdle();
                    actor.ask(new Puppet.Act(ctx -> {
                        ctx.watch(other, new Puppet.Note("gone"));
                        ctx.unwatch(other);
                        ctx.stop();
                    }));
                }))
                .isEmpty();
    }

    @Test
    void aLateCallbackIsOnlyPublished() {
        assertThat(deadLettersOf((sim, actor) -> {
                    var result = new CompletableFuture<String>();
                    actor.ask(new Puppet.Act(ctx -> {
                        ctx.pipeToSelf(result, (self, value) -> {}, (self, failure) -> {});
                        ctx.stop();
                    }));
                    sim.runUntilIdle();
                    result.complete("late");
                }))
                .containsExactly("late");
    }

    /** Also checks that nothing is logged. */
    private static List<Object> deadLettersOf(BiConsumer<Simulation, PuppetRef> scenario) {
        var letters = new ArrayList<Object>();
        try (var log = new CapturedLog()) {
            Simulation.run(1, sim -> {
                sim.system().events().subscribe(SystemEvent.DeadLetter.class, letter -> letters.add(letter.message()));
                scenario.accept(sim, sim.system().actor("actor", PuppetRef.spec(new Script())));
                sim.runUntilIdle();
            });
            assertThat(log.messages()).isEmpty();
        }
        return letters;
    }
}
