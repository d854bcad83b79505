package dev.casty.runtime.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.casty.depth.Depth;
import dev.casty.depth.Slow;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.journal.Stored;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Crashes a small workload at each of its file operations, and checks every disk state that could result. The workload
 * covers batches, segment rolls, compaction, the spare segment, and closing and reopening.
 */
@Slow
class CrashPointsTest {
    private static final int SEGMENT = 512;

    @ParameterizedTest
    @CsvSource({
        "60, 72", // small entries
        "400, 24", // entries that span several records and segments
    })
    void everyCrashLeavesAPrefixThatIncludesAllAcknowledgedEntries(int longest, int entries) {
        long found = 0;
        int step = 1;
        boolean stopped = true;
        for (; stopped; step += Depth.stride()) {
            var workload = new Workload(longest);
            var storage = new CrashingStorage().stopAt(step);
            stopped = isStopped(workload, storage, entries);
            found += check(workload, storage, step);
        }
        assertThat(step).isGreaterThan(200);
        System.out.println("crashes at " + step + " points, which left " + found + " different disks");
    }

    /** Returns whether the machine crashed before the workload ended. */
    private static boolean isStopped(Workload workload, CrashingStorage storage, int entries) {
        try {
            run(workload, storage, entries * 5 / 6);
            run(workload, storage, entries / 6);
            return storage.hasStopped();
        } catch (IOException | JournalException e) {
            assertThat(storage.hasStopped()).as("stopped, not " + e).isTrue();
            return true;
        }
    }

    private static void run(Workload workload, CrashingStorage storage, int entries) throws IOException {
        try (var log = new StepwiseLog(storage, SEGMENT)) {
            for (int i = 0; i < entries && !storage.hasStopped(); i++) {
                workload.append(log::append, "/" + i % 3);
                if (i % 3 == 2) {
                    log.flush();
                }
                if (i % 20 == 19) {
                    log.idle();
                }
            }
        }
    }

    /** Checks each possible disk state, and returns how many distinct ones there are. */
    private static int check(Workload workload, CrashingStorage storage, int step) {
        var seen = new HashSet<Map<String, ByteBuffer>>();
        storage.afterAnyCrash().forEach(found -> {
            var key = new HashMap<String, ByteBuffer>();
            found.contents().forEach((name, bytes) -> key.put(name, ByteBuffer.wrap(bytes.clone())));
            if (seen.add(key)) {
                check(workload, found, "step " + step + ", disk " + seen.size(), seen.size());
            }
        });
        return seen.size();
    }

    /** Checks that the journal can be read, written and read again. */
    private static void check(Workload workload, CrashingStorage found, String what, int number) {
        var key = "/" + number % 3;
        // An incomplete entry is replaced by a longer or a shorter one.
        var next = new byte[number % 2 == 0 ? 10 : 300];
        Arrays.fill(next, (byte) 7);
        try {
            try (var log = new StepwiseLog(found, SEGMENT)) {
                assertThat(workload.violations(log::read)).as(what).isEmpty();
                log.append(key, log.read(key).sequence() + 1, Kind.CHANGE, next, new Outcome());
                log.flush();
            }
            try (var log = new StepwiseLog(found.afterKill(), SEGMENT)) {
                var there = log.read(key);
                assertThat(there.entries().getLast().payload()).as(what).isEqualTo(next);
                assertThat(workload.violations(each -> before(log.read(each), each.equals(key))))
                        .as(what + ", later")
                        .isEmpty();
            }
        } catch (IOException | RuntimeException e) {
            fail(what + ": " + e.getMessage(), e);
        }
    }

    /** Removes the last entry, which is not part of the workload. */
    private static Stored before(Stored stored, boolean isNext) {
        int entries = stored.entries().size();
        return isNext ? new Stored(stored.sequence() - 1, stored.entries().subList(0, entries - 1)) : stored;
    }
}
