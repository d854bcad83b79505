package dev.casty.tests.effects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.replicas.SeededBug;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the scenarios of {@link CrashEffectsTest} detect typical bugs in deliveries and reminders. */
@Slow
class SeededEffectsBugsTest {
    /** The number of seeds to try before a bug counts as undetected. */
    private static final int MAX_SEEDS = 100;

    @TempDir
    Path folder;

    /** The scenario in which processes crash. */
    private static final class Crashes implements LongFunction<String> {
        @Override
        public String apply(long seed) {
            return judge(() -> CrashEffectsTest.run(seed));
        }
    }

    /** The scenario in which a reminder's handler fails once. */
    private static final class Failures implements LongFunction<String> {
        @Override
        public String apply(long seed) {
            return judge(() -> Simulation.run(seed, new MemoryJournal(), simulation -> {
                Caller.failures = 1;
                var caller = simulation.system().actor("caller", CallerRef.spec());
                caller.ask(new Caller.Begin());
                simulation.advance(Duration.ofMinutes(10));
                assertThat(caller.ask(new Caller.Look())).isEqualTo(1);
            }));
        }
    }

    private static String judge(Runnable run) {
        try {
            run.run();
            return "";
        } catch (AssertionError e) {
            return String.valueOf(e.getMessage());
        }
    }

    @Test
    void missingDeduplicationIsDetected() throws Exception {
        find(
                SeededBug.inRuntime()
                        .change(
                                "durable/effects/DurableReceiver.java",
                                "delivered.number() <= last",
                                "delivered.number() < 0"),
                Crashes.class);
    }

    @Test
    void aReminderDroppedByAFailedHandlerIsDetected() throws Exception {
        assertThat(new Failures().apply(1)).as("without the mistake").isEmpty();
        find(
                SeededBug.inRuntime().change("durable/parts/Reminders.java", "before.forEach(this::replace);", ""),
                Failures.class);
    }

    @Test
    void treatingALostAcknowledgementAsAFailureIsDetected() throws Exception {
        find(
                SeededBug.inRuntime()
                        .change(
                                "durable/effects/DurableReceiver.java",
                                "activation.host.persistence().effects().whenDurable(delivered.replyEffect(null));",
                                "delivered.fail(() -> new ActorFailedException(\"it came before\", null));"),
                Crashes.class);
    }

    private void find(SeededBug bug, Class<? extends LongFunction<String>> judge) throws Exception {
        var judged = bug.loadChecker(judge, folder);
        for (long seed = 1; seed <= MAX_SEEDS; seed++) {
            var found = judged.apply(seed);
            if (!found.isEmpty()) {
                System.out.println("found by seed " + seed + ": "
                        + found.lines().findFirst().orElse(""));
                return;
            }
        }
        throw new AssertionError("not found by " + MAX_SEEDS + " seeds");
    }
}
