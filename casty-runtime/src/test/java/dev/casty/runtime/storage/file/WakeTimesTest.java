package dev.casty.runtime.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.Due;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.storage.file.index.KeyIndex;
import dev.casty.runtime.storage.file.segment.Segment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/** Tests that a key's wake time is the one in its last entry. */
class WakeTimesTest {
    private static final int SEGMENT = 4096;
    private static final int KEYS = 8;
    private static final int TIMES = 100;
    private static final byte[] NOTHING = {};

    /** Returns whether all entries were acknowledged. */
    private static boolean run(OpenJournal journal, SplittableRandom random, int entries) {
        var sequences = new HashMap<String, Long>();
        var outcomes = new ArrayList<Outcome>();
        for (int i = 0; i < entries; i++) {
            // A key without a new entry would keep the time to which the last check has postponed it.
            var key = "/" + (i < KEYS ? i : random.nextInt(KEYS));
            long sequence = sequences.getOrDefault(key, journal.read(key).sequence()) + 1;
            sequences.put(key, sequence);
            int length = random.nextInt(5) == 0 ? 3 * SEGMENT : 200;
            var payload = new byte[random.nextInt(length)];
            int what = random.nextInt(8);
            var kind = what == 0 ? Kind.DELETION : what < 3 ? Kind.SNAPSHOT : Kind.CHANGE;
            if (kind == Kind.DELETION) {
                payload = NOTHING;
            } else if (random.nextBoolean()) {
                payload = WakeTime.put(random.nextInt(5) == 0 ? WakeTime.NEVER : random.nextInt(TIMES), payload);
            }
            var outcome = new Outcome();
            outcomes.add(outcome);
            journal.append(key, sequence, kind, payload, outcome);
            if (random.nextInt(3) == 0) {
                journal.keys(); // ends the batch
            }
        }
        journal.keys();
        return outcomes.stream().allMatch(each -> each.safe);
    }

    /** Returns each key's wake time according to its last entry. */
    private static Map<String, Long> written(OpenJournal journal) {
        var times = new HashMap<String, Long>();
        for (var key : journal.keys()) {
            var entries = journal.read(key).entries();
            long time = entries.isEmpty()
                    ? WakeTime.NEVER
                    : WakeTime.of(entries.getLast().payload());
            if (time != WakeTime.NEVER) {
                times.put(key, time);
            }
        }
        return times;
    }

    private static Due due(OpenJournal journal, long now, long again, int max) {
        try {
            return journal.due(now, again, max).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof JournalException known ? known : e;
        }
    }

    private static void check(OpenJournal journal, SplittableRandom random, String what) {
        var expected = written(journal);
        long now = random.nextInt(TIMES);
        var reported = new ArrayList<String>();
        long next;
        do {
            var due = due(journal, now, TIMES, 1 + random.nextInt(3));
            reported.addAll(due.keys());
            next = due.nextMillis();
        } while (next <= now);
        var inOrder = reported.stream().map(expected::get).toList();
        assertThat(inOrder).as(what).isSorted();
        expected.values().removeIf(time -> time > now);
        assertThat(reported).as(what).containsExactlyInAnyOrderElementsOf(expected.keySet());
        // Nothing was written since, so each key becomes due again.
        assertThat(new TreeSet<>(due(journal, TIMES, 2 * TIMES, KEYS).keys()))
                .as(what)
                .isEqualTo(new TreeSet<>(written(journal).keySet()));
    }

    @Test
    void dueKeysAreReportedAfterACrashAtAnyStep() {
        Seeds.forEach(Depth.scaled(400), seed -> {
            var random = new SplittableRandom(seed);
            var storage = new CrashingStorage();
            for (int life = 0; life < 4; life++) {
                storage.stopAt(random.nextInt(2, 2_000));
                var index = new KeyIndex(random.nextInt(KEYS), random.nextInt(KEYS));
                try (var journal = FileLog.open(storage, SEGMENT, index)) {
                    check(journal, random, "seed " + seed + ", life " + life);
                    // After a rejected entry, a key is due at its rescheduled time rather than at its last entry's.
                    if (run(journal, random, 100)) {
                        check(journal, random, "seed " + seed + ", end of life " + life);
                    }
                } catch (JournalException stopped) {
                    assertThat(stopped).as("seed " + seed).hasMessageContaining("the machine has stopped");
                }
                storage = storage.afterCrash(random);
            }
        });
    }

    @Test
    void aMemoryJournalReportsDueKeys() {
        Seeds.forEach(Depth.scaled(400), seed -> {
            var random = new SplittableRandom(seed);
            var memory = new MemoryJournal();
            for (int life = 0; life < 4; life++) {
                try (var journal = memory.open()) {
                    check(journal, random, "seed " + seed + ", life " + life);
                    run(journal, random, 100);
                }
            }
        });
    }

    private static List<Integer> formats(CrashingStorage storage) {
        return storage.contents().entrySet().stream()
                .filter(each -> Segment.isSegment(each.getKey()))
                .map(each -> (int) each.getValue()[Long.BYTES - 1])
                .toList();
    }

    private static void append(OpenJournal journal, int from, int to, byte[] payload) {
        for (int i = from; i <= to; i++) {
            journal.append("/a", i, Kind.SNAPSHOT, payload, new Outcome());
            journal.keys();
        }
    }

    @Test
    void newSegmentsHaveTheSecondFormat() {
        var storage = new CrashingStorage();
        try (var journal = FileLog.open(storage, SEGMENT)) {
            append(journal, 1, 30, new byte[500]);
            assertThat(formats(storage)).isNotEmpty().containsOnly(Segment.FORMAT);
        }
    }

    @Test
    void aSegmentOfTheFirstFormatIsContinuedAndTakesWakeTimes() throws IOException {
        var storage = new CrashingStorage();
        try (var journal = FileLog.open(storage, SEGMENT)) {
            append(journal, 1, 1, new byte[500]);
        }
        try (var file = storage.open(Segment.name(1))) {
            file.write(Segment.header(1, Segment.FIRST_FORMAT), 0);
            file.force();
        }

        try (var journal = FileLog.open(storage, SEGMENT)) {
            assertThat(journal.read("/a").sequence()).isOne();
            append(journal, 2, 2, WakeTime.put(5, new byte[500]));
            assertThat(formats(storage)).containsExactly(Segment.FIRST_FORMAT);
        }

        try (var journal = FileLog.open(storage.afterKill(), SEGMENT)) {
            assertThat(due(journal, 5, 6, 1).keys()).containsExactly("/a");
        }
    }
}
