package dev.casty.tests.guarantees.program;

/** What the application does in the shop, which has the actors with views, logged events, erasure and sagas. */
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
