package dev.casty.tests.guarantees.program;

/** An operation on the shop, whose actors use views, logged events, erasure and sagas. */
public enum Trade {
    /** Records a sale with the buyer's name on an account. */
    SELL,
    ERASE,
    /** Starts a saga that debits one ledger, waits for an approval, and credits another. */
    PURCHASE,
    APPROVE,
    CANCEL,
    REBUILD
}
