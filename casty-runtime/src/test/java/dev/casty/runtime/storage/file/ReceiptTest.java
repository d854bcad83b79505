package dev.casty.runtime.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests how receipts are completed. */
class ReceiptTest {
    private static final int SEGMENT = 4096;

    private final CrashingStorage storage = new CrashingStorage();

    /** Throws an error, as if memory were exhausted. */
    private static final class Exhausted implements Receipt {
        @Override
        public void safe() {
            throw new StackOverflowError("as told");
        }

        @Override
        public void failed(JournalException cause) {
            throw new StackOverflowError("as told");
        }
    }

    @Test
    void aReceiptThatThrowsDoesNotAffectOthers() throws IOException {
        try (var log = new StepwiseLog(storage, SEGMENT)) {
            var safe = new Outcome();
            log.append("/a", 1, Kind.CHANGE, new byte[10], new Exhausted());
            log.append("/b", 1, Kind.CHANGE, new byte[10], safe);
            log.flush();
            assertThat(safe.safe).isTrue();

            var failed = new Outcome();
            storage.fail("force");
            log.append("/a", 2, Kind.CHANGE, new byte[10], new Exhausted());
            log.append("/b", 2, Kind.CHANGE, new byte[10], failed);
            log.flush();
            assertThat(failed.failure).hasMessageContaining("rejects all further writes");
        }
    }
}
