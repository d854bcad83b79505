package dev.casty.runtime.storage.commit;

import dev.casty.journal.QueryableState;
import dev.casty.runtime.storage.readmodel.Attachments;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A draft whose payload is converted when the journal writes it, so that changes can be coalesced until then. */
record ConvertedDraft(EntryContent draft, UnaryOperator<byte[]> conversion, int overheadBytes) implements EntryContent {
    @Override
    public boolean isDraft() {
        return true;
    }

    @Override
    public byte[] finish() {
        return conversion.apply(draft.finish());
    }

    @Override
    public int maxBytes() {
        return draft.maxBytes() + overheadBytes;
    }

    @Override
    public @Nullable QueryableState queryableState() {
        return draft.queryableState();
    }

    @Override
    public Attachments attachments() {
        return draft.attachments();
    }
}
