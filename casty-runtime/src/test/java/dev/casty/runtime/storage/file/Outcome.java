package dev.casty.runtime.storage.file;

import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import org.jspecify.annotations.Nullable;

/** A receipt that records its outcome. */
public final class Outcome implements Receipt {
    boolean safe;

    @Nullable
    JournalException failure;

    @Override
    public void safe() {
        safe = true;
    }

    @Override
    public void failed(JournalException cause) {
        failure = cause;
    }
}
