package dev.casty.tests.durable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.Simulation;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Runs random operations on durable actors (changes, failures, deferred replies, asks, stashing, deletions and stops)
 * while the journal writes or rejects entries at random. Unwritten state must never be observed, fields and behaviors
 * must agree, and every ask must complete.
 */
class DurableSeedsTest {
    private static final long SEEDS = Depth.scaled(2_000);

    private final TreeMap<String, Integer> outcomes = new TreeMap<>();

    @Test
    void noEffectEscapesBeforeItIsDurableAndEveryAskCompletes() {
        long runs = Seeds.forEach(SEEDS, seed -> {
            boolean joint = seed % 2 == 1;
            var journal = new SlowJournal().hold();
            if (joint) {
                journal.allowCoalescing();
            }
            var chronicle = new Chronicle(joint);
            journal.onWrite(chronicle::written);
            playIn(seed, journal, chronicle);
            journal.writeAll();
            recover(seed, journal, chronicle);
        });
        System.out.printf("%,d seeds: %s%n", runs, outcomes);
        Seeds.checkSample(
                runs,
                () -> assertThat(outcomes).containsKeys("answered", "ActorFailedException", "ActorStoppedException"));
    }

    private void playIn(long seed, SlowJournal journal, Chronicle chronicle) {
        Simulation.run(seed, journal, simulation -> {
            var play = new VaultScenario(simulation, journal, chronicle);
            play.run();
            assertThat(chronicle.violations()).as("seed " + seed).isEmpty();
            assertThat(play.unanswered()).as("seed " + seed).isEmpty();
            play.outcomes().forEach((what, count) -> outcomes.merge(what, count, Integer::sum));
        });
    }

    private static void recover(long seed, SlowJournal journal, Chronicle chronicle) {
        Simulation.run(seed, journal, simulation -> {
            for (var name : VaultScenario.NAMES) {
                var vault = simulation.system().actor(name, VaultRef.spec(chronicle));
                assertThat(vault.ask(new Vault.Read())).as("seed " + seed).isEqualTo(chronicle.state("/" + name));
            }
        });
    }
}
