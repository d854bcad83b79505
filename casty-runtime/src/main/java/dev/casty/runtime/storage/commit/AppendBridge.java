package dev.casty.runtime.storage.commit;

import dev.casty.journal.Claim;
import dev.casty.journal.Draft;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.OpenSharedJournal;
import dev.casty.journal.QueryableState;
import dev.casty.journal.Receipt;
import dev.casty.runtime.storage.readmodel.Attachments;
import org.jspecify.annotations.Nullable;

/**
 * Converts between a commit of one entry and a call of an exported {@code append} method.
 *
 * <p>Those methods have no parameter for attachments, but an application may wrap a PostgreSQL journal in a decorator of
 * its own, and the view tables must stay current. The callback that the decorator passes on therefore leads back to the
 * entry's attachments. Everything else comes from the arguments, which the decorator may have changed.
 */
final class AppendBridge {
    private AppendBridge() {}

    static void append(OpenJournal journal, CommitEntry entry, Receipt receipt) {
        var content = entry.content();
        var callback = new Callback(content, receipt);
        var claim = entry.claim();
        if (claim == null && content.isDraft()) {
            journal.append(entry.key(), entry.sequence(), callback);
        } else if (claim == null) {
            journal.append(entry.key(), entry.sequence(), entry.kind(), content.finish(), callback);
        } else if (content.isDraft()) {
            ((OpenSharedJournal) journal).append(claim, entry.key(), entry.sequence(), callback);
        } else {
            ((OpenSharedJournal) journal)
                    .append(claim, entry.key(), entry.sequence(), entry.kind(), content.finish(), callback);
        }
    }

    /** Returns the commit that an append of a payload stands for. */
    static Commit commitOf(
            @Nullable Claim claim, String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
        var content = new EntryContent.Sealed(payload, receipt.queryableState(), attachmentsOf(receipt));
        return Commit.of(new CommitEntry(claim, key, sequence, kind, content), receipt);
    }

    /** Returns the commit that an append of a draft stands for. */
    static Commit commitOf(@Nullable Claim claim, String key, long sequence, Draft change) {
        return Commit.of(new CommitEntry(claim, key, sequence, Entry.Kind.CHANGE, new DraftContent(change)), change);
    }

    private static Attachments attachmentsOf(Receipt receipt) {
        return receipt instanceof Callback callback ? callback.content.attachments() : Attachments.NONE;
    }

    private static final class Callback implements Draft {
        private final EntryContent content;
        private final Receipt receipt;

        Callback(EntryContent content, Receipt receipt) {
            this.content = content;
            this.receipt = receipt;
        }

        @Override
        public byte[] finish() {
            return content.finish();
        }

        @Override
        public int maxBytes() {
            return content.maxBytes();
        }

        @Override
        public @Nullable QueryableState queryableState() {
            return content.queryableState();
        }

        @Override
        public void safe() {
            receipt.safe();
        }

        @Override
        public void failed(JournalException cause) {
            receipt.failed(cause);
        }
    }

    private record DraftContent(Draft draft) implements EntryContent {
        @Override
        public boolean isDraft() {
            return true;
        }

        @Override
        public byte[] finish() {
            return draft.finish();
        }

        @Override
        public int maxBytes() {
            return draft.maxBytes();
        }

        @Override
        public @Nullable QueryableState queryableState() {
            return draft.queryableState();
        }

        @Override
        public Attachments attachments() {
            return attachmentsOf(draft);
        }
    }
}
