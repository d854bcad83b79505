package dev.casty.transaction;

import dev.casty.AskException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if a transaction has changed nothing, so that it is safe to run again. If a handler has failed, its exception is the
 * cause.
 *
 * @since 0.1.0
 */
public final class TransactionAbortedException extends AskException {
    private static final long serialVersionUID = 1;

    private final boolean isTemporary;

    /** Creates the exception, with the given result for {@link #isTemporary}. */
    public TransactionAbortedException(String message, @Nullable Throwable cause, boolean isTemporary) {
        super(message, cause);
        this.isTemporary = isTemporary;
    }

    /** Returns whether the reason was a timeout, a failover or the storage, so that the same transaction may succeed later. */
    public boolean isTemporary() {
        return isTemporary;
    }

    /** Returns false, because the changes and effects of any handler that has run were discarded. */
    @Override
    public boolean mayHaveBeenProcessed() {
        return false;
    }
}
