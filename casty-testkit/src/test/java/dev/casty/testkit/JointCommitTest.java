package dev.casty.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.casty.journal.Claim;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.OpenSharedJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.SupersededException;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitEntry;
import dev.casty.runtime.storage.commit.EntryContent;
import dev.casty.runtime.storage.journal.ForwardingJournal;
import dev.casty.runtime.storage.readmodel.Attachments;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class JointCommitTest {
    private static final Claim FIRST = new Claim(1, 7);
    private static final Claim SECOND = new Claim(2, 7);

    private final OpenSharedJournal shared = new SharedMemoryJournal().openShared();

    @BeforeEach
    void fence() {
        shared.fence(FIRST.range(), FIRST.token()).join();
        shared.fence(SECOND.range(), SECOND.token()).join();
    }

    private static CommitEntry entry(@Nullable Claim claim, String key, long sequence) {
        var content = new EntryContent.Sealed(new byte[] {1}, null, Attachments.NONE);
        return new CommitEntry(claim, key, sequence, Entry.Kind.CHANGE, content);
    }

    private static CompletableFuture<Boolean> commit(OpenJournal journal, CommitEntry... entries) {
        var outcome = new CompletableFuture<Boolean>();
        var receipt = new Receipt() {
            @Override
            public void safe() {
                outcome.complete(true);
            }

            @Override
            public void failed(JournalException cause) {
                outcome.completeExceptionally(cause);
            }
        };
        new Commit(List.of(entries), receipt).submitTo(journal);
        return outcome;
    }

    @Test
    void theEntriesOfSeveralActorsAreCommittedTogether() {
        assertThat(commit(shared, entry(FIRST, "a", 1), entry(SECOND, "b", 1))).isCompletedWithValue(true);
        assertThat(shared.keys()).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void anEntryOutOfSequenceFailsTheWholeCommit() {
        var outcome = commit(shared, entry(FIRST, "a", 1), entry(SECOND, "b", 2));

        assertThat(outcome.exceptionNow()).hasMessageContaining("entry 2 of b");
        assertThat(shared.keys()).isEmpty();
    }

    @Test
    void aSupersededClaimFailsTheWholeCommit() {
        shared.fence(SECOND.range(), SECOND.token() + 1).join();

        var outcome = commit(shared, entry(FIRST, "a", 1), entry(SECOND, "b", 1));

        assertThat(outcome.exceptionNow()).isInstanceOf(SupersededException.class);
        assertThat(shared.keys()).isEmpty();
    }

    @Test
    void aJournalThatWritesSingleEntriesRefusesSeveralByName() {
        var memory = new MemoryJournal().open();
        assertThat(commit(new ForwardingJournal(memory) {}, entry(null, "a", 1), entry(null, "b", 1))
                        .exceptionNow())
                .hasMessageContaining("a memory journal can't commit the entries of several actors");
        assertThat(memory.keys()).isEmpty();
    }

    @Test
    void theEntriesOfOneKeyMustBeConsecutive() {
        assertThat(commit(shared, entry(FIRST, "a", 1), entry(FIRST, "a", 2))).isCompletedWithValue(true);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> commit(shared, entry(FIRST, "a", 3), entry(FIRST, "a", 5)));
    }
}
