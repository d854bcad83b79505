package dev.casty.runtime.storage.commit;

import dev.casty.journal.QueryableState;
import dev.casty.runtime.storage.readmodel.Attachments;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The payload of an entry, and the rows that are committed with it. The content of a draft absorbs the actor's later
 * changes until it is {@linkplain #finish finished}, and its rows are final only then.
 */
public interface EntryContent {
    /** Whether the content may still grow. Only a change can be a draft. */
    boolean isDraft();

    /** Returns the payload, which then belongs to the journal. A draft must be finished at most once. */
    byte[] finish();

    /** Returns an upper bound on the payload's size, including any changes that a draft may still absorb. */
    int maxBytes();

    /** Returns the state for SQL queries, or null if it is unchanged or not needed. */
    @Nullable
    QueryableState queryableState();

    Attachments attachments();

    /** Finishes a draft, and returns content that can be read any number of times. */
    default Sealed sealed() {
        return new Sealed(finish(), queryableState(), attachments());
    }

    /**
     * Returns this content with another encoding of its payload. A draft is converted when it is finished.
     *
     * @param overheadBytes the most that the conversion adds to a draft
     */
    default EntryContent converted(UnaryOperator<byte[]> conversion, int overheadBytes) {
        return new ConvertedDraft(this, conversion, overheadBytes);
    }

    /** Content that no longer changes. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Sealed(byte[] payload, @Nullable QueryableState queryableState, Attachments attachments)
            implements EntryContent {
        @Override
        public boolean isDraft() {
            return false;
        }

        @Override
        public byte[] finish() {
            return payload;
        }

        @Override
        public int maxBytes() {
            return payload.length;
        }

        @Override
        public Sealed sealed() {
            return this;
        }

        @Override
        public Sealed converted(UnaryOperator<byte[]> conversion, int overheadBytes) {
            return withPayload(conversion.apply(payload));
        }

        public Sealed withPayload(byte[] other) {
            return new Sealed(other, queryableState, attachments);
        }
    }
}
