package dev.casty.transaction;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The participants and settings of a transaction. Immutable and thread-safe. Do not implement this interface yourself.
 *
 * <pre>{@code
 * system.transaction(payer, payee).once(payerId + "/" + requestId).run(tx -> {
 *     payer.within(tx).ask(new Debit(100)); // may throw InsufficientFunds
 *     payee.within(tx).ask(new Credit(100));
 * });
 * }</pre>
 *
 * @since 0.1.0
 */
public interface TransactionBuilder {
    /** The largest number of participants. */
    int MAX_PARTICIPANTS = 100;

    /**
     * Makes the transaction idempotent. A repetition runs the block against the stored replies and changes nothing, and
     * a refusal is repeated too. The transaction is also retried through a failover until its timeout, so the block
     * must depend only on its inputs and on the replies.
     *
     * <p>Only the participants remember the id, for their {@code @RequestRetention}, so a retry must name the same
     * participants. A projection or a handler that Casty may repeat needs an id to change anything.
     *
     * @param id 1 to 256 characters. It must be unique among the {@code once} requests of all participants, so prefix a
     *     client's key with the user's id
     * @throws dev.casty.InvalidKeyException if the id is invalid
     */
    TransactionBuilder once(String id);

    /**
     * Limits the time from the start of the block to the commit, including all waits for participants. The default is
     * the system's ask timeout.
     *
     * @throws IllegalArgumentException if the timeout is not positive
     */
    TransactionBuilder timeout(Duration timeout);

    /**
     * Runs a block on the current thread, commits what its asks have changed, and returns its result. Participants
     * handle no other message in the meantime. Any exception from the block or from one of its asks aborts the
     * transaction, even if the block catches the latter. A declared refusal and the block's own exception are thrown as
     * they are.
     *
     * <p>A query on the block's thread (a view, {@code find}, {@code all} or {@code history}) first holds all
     * participants. It sees everything that they have committed, but not this transaction's changes. Other actors may
     * change at any time. Your own SQL may miss a participant's queued commit, unless the block calls {@code find}
     * first.
     *
     * @throws TransactionAbortedException if this run has changed nothing, for any other reason
     * @throws TransactionInDoubtException if the transaction may have been committed. No other exception leaves that
     *     open
     * @throws dev.casty.RequestConflictException if the id belongs to a transaction with other asks
     * @throws dev.casty.NoReplyException if the id has been used, but a reply has been erased or discarded
     * @throws IllegalStateException if this thread is already in a transaction
     */
    <T extends @Nullable Object> T call(Function<Transaction, T> block);

    /** Like {@link #call}, for a block without a result. */
    default void run(Consumer<Transaction> block) {
        this.<@Nullable Void>call(transaction -> {
            block.accept(transaction);
            return null;
        });
    }
}
