package dev.casty.runtime.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Slow;
import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The entries of a transaction are in the file journal together, or not at all. */
@Slow
class GroupsTest {
    private static final int SEGMENT = 1024;
    private static final int GROUPS = 6;
    private static final List<String> KEYS = List.of("/a", "/b");

    private static final class Receipts implements Receipt {
        final List<JournalException> failures = new ArrayList<>();
        long acknowledged;

        @Override
        public void safe() {
            acknowledged++;
        }

        @Override
        public void failed(JournalException cause) {
            failures.add(cause);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 300}) // the larger entries take two records each
    void noCrashSplitsAGroup(int bytes) {
        int step = 1;
        for (boolean hasStopped = true; hasStopped; step += Math.min(5, Depth.stride())) {
            var storage = new CrashingStorage().stopAt(step);
            var receipts = new Receipts();
            try (var log = new StepwiseLog(storage, SEGMENT)) {
                for (int sequence = 1; sequence <= GROUPS; sequence++) {
                    log.appendTogether(KEYS, sequence, new byte[bytes], receipts);
                    if (sequence % 2 == 0) {
                        log.flush();
                    }
                }
            } catch (IOException | JournalException e) {
                assertThat(storage.hasStopped()).as("stopped, not %s", e).isTrue();
            }
            hasStopped = storage.hasStopped();
            assertThat(hasStopped || receipts.acknowledged == GROUPS).isTrue();
            storage.afterAnyCrash().forEach(found -> check(found, receipts.acknowledged));
        }
    }

    private static void check(CrashingStorage found, long acknowledged) {
        try (var log = new StepwiseLog(found, SEGMENT)) {
            assertThat(log.read("/a").sequence())
                    .isEqualTo(log.read("/b").sequence())
                    .isGreaterThanOrEqualTo(acknowledged);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aGroupThatIsTooLargeOrOutOfSequenceWritesNothing() throws IOException {
        var receipts = new Receipts();
        try (var log = new StepwiseLog(new CrashingStorage(), SEGMENT)) {
            log.appendTogether(List.of("/b"), 1, new byte[1], receipts);
            log.appendTogether(KEYS, 1, new byte[1], receipts);
            log.appendTogether(List.of("/a", "/c"), 1, new byte[SEGMENT / 2], receipts);

            assertThat(log.keys()).containsExactly("/b");
        }
        assertThat(receipts.failures)
                .satisfiesExactly(
                        each -> assertThat(each).hasMessageContaining("entry 1 of /b is out of sequence"),
                        each -> assertThat(each)
                                .hasMessageContaining("the changes of a transaction must take at most"));
    }
}
