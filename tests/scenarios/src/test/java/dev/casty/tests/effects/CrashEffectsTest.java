package dev.casty.tests.effects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.SystemEvent;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.MemoryJournal;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.CrashingJournal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Checks that reminders fire once and in order, and that deliveries take effect exactly once, despite crashes at any
 * point and changes to the clock.
 */
class CrashEffectsTest {
    private static final int TASKS = 6;
    private static final long SEEDS = Depth.of(10, 40, 4_000);
    /** Later than any clock has been, and just after a tick, so that the check doesn't race with that tick. */
    private static final Duration LONG = Duration.ofMinutes(70).plusSeconds(1);

    /**
     * Runs one process until it crashes. Every run starts at the same time of day, so each run after the first sees a
     * clock that was set back.
     */
    private static void runProcess(Simulation simulation, EffectsWorkload office, SplittableRandom random) {
        int hours = 0;
        for (int task = 0; task < TASKS; task++) {
            office.task(simulation.system(), simulation.now());
            simulation.advance(Duration.ofMillis(random.nextInt(20_000)));
            int next = random.nextInt(4) == 0 ? random.nextInt(-1, 2) : hours;
            simulation.setClock(Duration.ofHours(next - hours));
            hours = next;
        }
    }

    private static void recoverAndCheck(long seed, MemoryJournal disk, EffectsWorkload office) {
        boolean needsSpawn = !canRecreateLedger(disk);
        Simulation.run(seed, disk, simulation -> {
            if (needsSpawn) {
                office.ledger(simulation.system());
            }
            var dead = new ArrayList<SystemEvent.DeadLetter>();
            simulation.system().events().subscribe(SystemEvent.DeadLetter.class, dead::add);
            simulation.advance(LONG);
            office.check(simulation.system(), () -> LONG);
            assertThat(dead).isEmpty();
        });
    }

    /** The ledger's spec is stored only with pending deliveries and with its own effects. */
    private static boolean canRecreateLedger(MemoryJournal disk) {
        try (var journal = disk.open()) {
            return journal.keys().stream().anyMatch(key -> {
                var parts = StateParts.read(journal.read(key).entries());
                return key.equals("/ledger")
                        ? parts.activationRecord().bytes() != null
                        : parts.hasOutbox() && parts.outbox().pending() > 0;
            });
        }
    }

    /** A snapshot has dropped the idle ledger's spec while the clerks have reminders, as in {@link UnspawnedReceiverTest}. */
    @Test
    void remindersCompleteOnceTheApplicationSpawnsTheLedger() {
        run(932_628_446);
    }

    @Test
    void effectsSurviveACrashAtEveryJournalEntry() {
        Seeds.once(CrashEffectsTest::crashAtEachStep);
    }

    /** The ledger's first delivery is pending, from a clerk that a reminder has reactivated. */
    @Test
    void aDeliveryThroughAStoredRefRecreatesItsReceiver() {
        crashAt(609_720_014, 8, false);
    }

    /** Crashes prevent the first round, and the clock is then set back, so the series starts an hour early. */
    @Test
    void aSeriesThatHasNotFiredYetFollowsTheClockBack() {
        run(927_511_288);
    }

    private static void crashAtEachStep(long seed) {
        int crashes = 0;
        for (boolean isLastWritten : new boolean[] {false, true}) {
            boolean hasCrashed = true;
            for (int entry = 1; hasCrashed; entry += Depth.stride()) {
                hasCrashed = crashAt(seed, entry, isLastWritten);
                crashes += hasCrashed ? 1 : 0;
            }
        }
        assertThat(crashes).isPositive();
    }

    /** Returns false if the run has ended before that entry. */
    private static boolean crashAt(long seed, int entry, boolean isLastWritten) {
        var disk = new MemoryJournal();
        var random = new SplittableRandom(seed);
        var office = new EffectsWorkload(random, null);
        Simulation.run(seed, disk, simulation -> office.open(simulation.system()));
        var journal = new CrashingJournal(disk, entry, isLastWritten);
        Simulation.run(seed + 1, journal, simulation -> runProcess(simulation, office, random));
        recoverAndCheck(seed + 2, disk, office);
        return journal.hasCrashed();
    }

    @Test
    void effectsSurviveRepeatedCrashes() {
        Seeds.forEach(SEEDS, seed -> run(seed));
    }

    /** Runs one seed, and throws an {@link AssertionError} if a guarantee is violated. */
    static void run(long seed) {
        var disk = new MemoryJournal();
        var random = new SplittableRandom(seed);
        var office = new EffectsWorkload(random, null);
        Simulation.run(seed, disk, simulation -> office.open(simulation.system()));
        for (int life = 0; life < 4; life++) {
            var journal = new CrashingJournal(disk, 1 + random.nextInt(60), random.nextBoolean());
            Simulation.run(random.nextLong(), journal, simulation -> runProcess(simulation, office, random));
        }
        recoverAndCheck(seed, disk, office);
    }
}
