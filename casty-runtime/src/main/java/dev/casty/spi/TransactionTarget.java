package dev.casty.spi;

import dev.casty.transaction.Transaction;
import org.jspecify.annotations.Nullable;

/**
 * The untyped side of a {@link Transaction}. Only Casty's own modules implement this interface.
 *
 * @since 0.1.0
 */
public interface TransactionTarget extends Transaction {
    /** Asks a participant within the transaction, and blocks until its handler has replied. */
    @Nullable
    Object ask(GeneratedRef participant, Object message);
}
