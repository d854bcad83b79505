package dev.casty.tests.reminders;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.AskException;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.reminders.Diary.Cancel;
import dev.casty.tests.reminders.Diary.Later;
import dev.casty.tests.reminders.Diary.Read;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Checks with random workloads and crashes that each reminder takes effect exactly once, or never if the handler that
 * set it failed.
 */
class ReminderSeedsTest {
    private static final int RUNS = 5;
    private static final int STEPS = 12;

    /** How often a reminder may take effect. */
    private enum Expected {
        ONCE,
        NEVER,
        /** The process crashed before it acknowledged setting or cancelling the reminder. */
        ONCE_OR_NEVER
    }

    /** Sends random commands to an actor across several crashes, and tracks the expected outcomes. */
    private static final class Scenario {
        private final Map<String, Expected> expected = new TreeMap<>();
        private final SplittableRandom random;
        private final MemoryJournal disk = new MemoryJournal();

        Scenario(long seed) {
            random = new SplittableRandom(seed);
        }

        private void runProcess(Simulation simulation, CrashingJournal journal, int life) {
            var ada = simulation.system().actor("ada", DiaryRef.spec("Ada").passivateAfter(Duration.ofSeconds(20)));
            for (int step = 0; step < STEPS && !journal.hasCrashed(); step++) {
                Diary.failures = random.nextInt(2);
                var name = life + "-" + step;
                switch (random.nextInt(5)) {
                    case 0 -> simulation.advance(Duration.ofSeconds(random.nextInt(60)));
                    case 1 -> cancel(ada, random.nextInt(RUNS) + "-" + random.nextInt(STEPS));
                    case 2 -> set(ada, name, "fail " + name);
                    case 3 -> set(ada, name, "hard " + name);
                    default -> set(ada, name, name);
                }
            }
        }

        private void set(DiaryRef ada, String name, String text) {
            try {
                ada.ask(new Later(name, Duration.ofSeconds(random.nextInt(100)), text));
                expected.put(text, Expected.ONCE);
            } catch (AskException e) {
                expected.put(text, text.startsWith("fail") ? Expected.NEVER : Expected.ONCE_OR_NEVER);
            }
        }

        private void cancel(DiaryRef ada, String name) {
            var known = expected.keySet().stream()
                    .filter(each -> each.endsWith(name))
                    .toList();
            try {
                if (ada.ask(new Cancel(name))) {
                    known.forEach(each -> expected.put(each, Expected.NEVER));
                }
            } catch (AskException e) {
                known.forEach(each -> expected.computeIfPresent(
                        each, (any, before) -> before == Expected.NEVER ? before : Expected.ONCE_OR_NEVER));
            }
        }

        private void check(List<String> notes) {
            expected.forEach((text, often) -> {
                int found = Collections.frequency(notes, "Ada: " + text);
                boolean isRight = switch (often) {
                    case ONCE -> found == 1;
                    case NEVER -> found == 0;
                    case ONCE_OR_NEVER -> found <= 1;
                };
                assertThat(isRight)
                        .as("%s is to come %s, and came %s times: %s", text, often, found, notes)
                        .isTrue();
            });
        }
    }

    @Test
    void eachReminderTakesEffectOnceDespiteCrashes() {
        Seeds.forEach(Depth.of(50, 200, 20_000), seed -> {
            var test = new Scenario(seed);
            for (int life = 0; life < RUNS; life++) {
                int number = life;
                var journal = new CrashingJournal(test.disk, 1 + test.random.nextInt(30), test.random.nextBoolean());
                Simulation.run(seed, journal, simulation -> test.runProcess(simulation, journal, number));
            }
            Diary.failures = 0;
            Simulation.run(seed, test.disk, simulation -> {
                // The actor has not been spawned in this run yet.
                simulation.advance(Duration.ofHours(1));
                var ada = simulation.system().actor("ada", DiaryRef.spec("Ada"));
                test.check(ada.ask(new Read()));
            });
        });
    }
}
