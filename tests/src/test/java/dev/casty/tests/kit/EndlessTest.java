package dev.casty.tests.kit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.Slow;
import dev.casty.testkit.Simulation;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetContext;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Script;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that would never end, or that depend on activity outside the simulation, fail with an explanation. */
class EndlessTest {
    private static final String PATIENCE = "casty.patience";

    @BeforeEach
    void begin() {
        System.setProperty(PATIENCE, "1");
    }

    @AfterEach
    void end() {
        System.clearProperty(PATIENCE);
    }

    private static void play(Consumer<PuppetRef> test) {
        Simulation.run(1, sim -> {
            test.accept(sim.actor("puppet", PuppetRef.spec(new Script())));
            sim.runUntilIdle();
        });
    }

    @Test
    void aHandlerThatBlocksInRealTimeIsReported() {
        assertThatThrownBy(() -> play(puppet -> puppet.send(new Puppet.Act(ctx -> new CountDownLatch(1).await()))))
                .hasMessageContaining("The handler of Puppet(/puppet) for Act")
                .hasMessageContaining("blocked in real time")
                .hasMessageContaining("CountDownLatch.await")
                .hasMessageContaining("EndlessTest");
    }

    @Test
    void aTestThatBlocksInRealTimeFailsWithAdviceToAdvanceTime() {
        assertThatThrownBy(() -> play(puppet -> new CompletableFuture<>().join()))
                .hasMessageContaining("The test itself has been blocked in real time")
                .hasMessageContaining("advance(...)");
    }

    @Test
    @Slow
    void actorsThatSendForeverAreReported() {
        assertThatThrownBy(() -> play(puppet -> puppet.send(new Puppet.Act(EndlessTest::again))))
                .hasMessageContaining("never becomes idle")
                .hasMessageContaining("Puppet(/puppet) had 1000");
    }

    private static void again(PuppetContext ctx) {
        ctx.self().send(new Puppet.Act(EndlessTest::again));
    }

    @Test
    void aForeignThreadIsReported() {
        assertThatThrownBy(() -> Simulation.run(1, sim -> {
                    var puppet = sim.actor("puppet", PuppetRef.spec(new Script()));
                    var other = sim.actor("other", PuppetRef.spec(new Script()));
                    other.ask(new Puppet.Note("it has begun, and is idle"));
                    puppet.ask(new Puppet.Act(ctx -> {
                        var sending = new Thread(() -> other.send(new Puppet.Note("hello")), "sender");
                        sending.setUncaughtExceptionHandler((thread, refused) -> {});
                        sending.start();
                        sending.join();
                    }));
                }))
                .hasMessageContaining("The thread 'sender' is not part of the simulation")
                .hasMessageContaining("EndlessTest");
    }
}
