package dev.casty.postgres.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.Entry.Kind;
import dev.casty.postgres.journal.batch.PendingCommit;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitEntry;
import dev.casty.runtime.storage.commit.EntryContent;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import dev.casty.runtime.storage.readmodel.Attachments;
import java.util.Collections;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LingerTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a lone caller, 1, 1, 0, 1, 0",
        "a lone transaction over many actors, 1, 16, 0, 16, 0",
        "one busy actor, 30, 1, 30, 1, 0",
        "64 callers, 40, 1, 24, 64, 56",
        "512 callers, 512, 1, 0, 512, 64",
        "8 transactions, 4, 2, 4, 16, 4",
        "64 transactions among ten actors, 32, 2, 32, 10, 9"
    })
    void theWriterWaitsOnlyForTasksThatCanCome(
            String load, int commits, int entriesEach, int queued, int keys, int awaited) {
        var content = new EntryContent.Sealed(new byte[1], null, Attachments.NONE);
        var entries = IntStream.range(0, entriesEach)
                .mapToObj(i -> new CommitEntry(null, "/" + i, 1, Kind.CHANGE, content))
                .toList();
        var commit = new PendingCommit(new Commit(entries, CallbackReceipt.ifFailed(cause -> {})));

        int callers = Linger.callers(Collections.nCopies(commits, commit), queued, keys);

        assertThat(Linger.tasks(callers)).as(load).isEqualTo(awaited);
    }
}
