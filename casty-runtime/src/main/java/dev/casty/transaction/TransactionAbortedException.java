package dev.casty.transaction;

import dev.casty.AskException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if this run of a transaction has changed nothing. An earlier run with the same id may have been committed, so
 * always retry with that id. If a handler has failed, its exception is the cause.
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

    /**
     * Returns whether the reason was a timeout, overload, a failover or the storage, so that the same transaction may
     * succeed later.
     */
    public boolean isTemporary() {
        return isTemporary;
    }

    /** Returns false, because the changes and effects of any handler that has run were discarded. */
    @Override
    public boolean mayHaveBeenProcessed() {
        return false;
    }
}
