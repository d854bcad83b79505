package dev.casty.transaction;

import dev.casty.AskException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if a transaction's commit got no response. All participants have changed, or none has. To find out which,
 * repeat a transaction that uses {@link TransactionBuilder#once} with the same id and participants. Repeating one
 * without an id may apply it twice.
 *
 * @since 0.1.0
 */
public final class TransactionInDoubtException extends AskException {
    private static final long serialVersionUID = 1;

    /** Creates the exception. */
    public TransactionInDoubtException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
