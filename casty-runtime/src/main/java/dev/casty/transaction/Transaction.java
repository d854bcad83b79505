package dev.casty.transaction;

/**
 * A running transaction. Pass it to a participant's {@code within} method, as in
 * {@code account.within(tx).ask(new Debit(5))}. It is valid only within its block, and only on the block's thread. Do
 * not implement this interface yourself.
 *
 * @since 0.1.0
 */
public interface Transaction {}
