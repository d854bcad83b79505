package dev.casty.runtime.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.Entry;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.runtime.storage.file.index.KeyIndex;
import dev.casty.runtime.storage.file.segment.RecordPosition;
import dev.casty.runtime.storage.file.segment.Segment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that deleted keys are never resurrected, and are eventually forgotten. */
class DeletedKeysTest {
    private static final int SEGMENT = 4096;
    private static final int KEYS = 6;
    private static final int ENTRIES = 200;
    private static final byte[] NOTHING = {};

    /** The operations on a key, and how many of them were acknowledged. */
    private static final class History {
        /** One payload per entry; null for a deletion. */
        private final List<String> done = new ArrayList<>();

        private int safe;
        private long sequence;

        /** Returns the state after the first {@code count} operations. */
        private List<String> after(int count) {
            int from = done.subList(0, count).lastIndexOf(null) + 1;
            return done.subList(from, count);
        }

        private boolean explains(List<String> found) {
            return IntStream.rangeClosed(safe, done.size())
                    .anyMatch(count -> after(count).equals(found));
        }

        /** Continues from the recovered state. */
        private void resumeFrom(List<String> found, long last) {
            done.clear();
            done.addAll(found);
            safe = found.size();
            sequence = last;
        }
    }

    private final Map<String, History> histories = new TreeMap<>();

    private void run(OpenJournal journal, SplittableRandom random) {
        for (int i = 0; i < ENTRIES; i++) {
            var key = "/" + random.nextInt(KEYS);
            var history = histories.computeIfAbsent(key, _ -> new History());
            boolean delete = random.nextInt(4) == 0
                    && !history.after(history.done.size()).isEmpty();
            var text = key + " " + i + " " + "x".repeat(random.nextInt(150));
            history.done.add(delete ? null : text);
            int count = history.done.size();
            var payload = delete ? NOTHING : text.getBytes(StandardCharsets.UTF_8);
            journal.append(key, ++history.sequence, delete ? Kind.DELETION : Kind.CHANGE, payload, new Receipt() {
                @Override
                public void safe() {
                    history.safe = Math.max(history.safe, count);
                }

                @Override
                public void failed(JournalException cause) {}
            });
            if (random.nextInt(3) == 0) {
                journal.keys(); // ends the batch
            }
            if (delete && random.nextBoolean()) {
                // A new actor with this name reads first; the same actor would keep counting.
                history.sequence = journal.read(key).sequence();
            }
        }
    }

    private void check(OpenJournal journal, String what) {
        histories.forEach((key, history) -> {
            var stored = journal.read(key);
            var found = stored.entries().stream().map(DeletedKeysTest::text).toList();
            assertThat(history.explains(found))
                    .as("%s: %s has %s", what, key, found)
                    .isTrue();
            history.resumeFrom(found, stored.sequence());
        });
    }

    private static String text(Entry entry) {
        return new String(entry.payload(), StandardCharsets.UTF_8);
    }

    @Test
    void aDeletionSurvivesACrashAtAnyStep() {
        Seeds.forEach(Depth.scaled(400), seed -> {
            var test = new DeletedKeysTest();
            var random = new SplittableRandom(seed);
            var storage = new CrashingStorage();
            int kept = random.nextInt(3);
            for (int life = 0; life < 4; life++) {
                storage.stopAt(random.nextInt(2, 2_000));
                try (var journal = FileLog.open(storage, SEGMENT, new KeyIndex(kept, kept))) {
                    test.check(journal, "seed " + seed + ", life " + life);
                    test.run(journal, random);
                } catch (JournalException stopped) {
                    assertThat(stopped).as("seed " + seed).hasMessageContaining("the machine has stopped");
                }
                storage = storage.afterCrash(random);
            }
            try (var journal = FileLog.open(storage, SEGMENT, new KeyIndex(kept, kept))) {
                test.check(journal, "seed " + seed);
            }
        });
    }

    @Test
    void aKeyCanBeWrittenAgainAfterACrashKeptTheCompactedSegmentWithItsDeletion() throws IOException {
        var storage = new CrashingStorage();
        var files = new HashMap<String, byte[]>();
        try (var log = new StepwiseLog(storage, SEGMENT, new KeyIndex(1, Integer.MAX_VALUE))) {
            // The second deletion displaces the first, so compaction does not copy the first.
            for (var key : List.of("/first", "/second")) {
                write(log, key, Kind.CHANGE, "old");
                write(log, key, Kind.DELETION, "");
            }
            while (storage.list().contains(Segment.name(1))) {
                write(log, "/second", Kind.SNAPSHOT, "x".repeat(100));
                files.put(Segment.name(1), storage.contents().get(Segment.name(1)));
                log.idle();
            }
        }
        files.putAll(storage.contents());
        var crashed = CrashingStorage.of(files);

        try (var log = new StepwiseLog(crashed, SEGMENT, new KeyIndex(1, Integer.MAX_VALUE))) {
            write(log, "/first", Kind.CHANGE, "new");
        }

        try (var log = new StepwiseLog(crashed, SEGMENT)) {
            assertThat(log.read("/first").entries()).map(DeletedKeysTest::text).containsExactly("new");
        }
    }

    private static void write(StepwiseLog log, String key, Kind kind, String text) {
        var outcome = new Outcome();
        log.append(key, log.read(key).sequence() + 1, kind, text.getBytes(StandardCharsets.UTF_8), outcome);
        log.keys(); // ends the batch, without compacting
        assertThat(outcome.safe).isTrue();
    }

    @Test
    void onlyTheMostRecentDeletionsAreRemembered() {
        var index = new KeyIndex(10, Integer.MAX_VALUE);
        for (int i = 0; i < 10_000; i++) {
            var key = "/" + i;
            var of = index.getOrCreate(key);
            long first = of.toDiskSequence(1);
            index.put(of, new RecordPosition(1, 2 * i, 10, Kind.CHANGE, first, 0, true));
            index.put(of, new RecordPosition(1, 2 * i + 1, 10, Kind.DELETION, first + 1, 0, true));
            index.recordDeletion(key);
        }

        assertThat(index.keysIncludingDeleted()).hasSize(10);
        assertThat(index.liveBytes()).isEqualTo(10 * 10);
        assertThat(index.hotCount()).isEqualTo(10);
    }
}
