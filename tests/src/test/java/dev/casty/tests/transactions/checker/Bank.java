package dev.casty.tests.transactions.checker;

import dev.casty.transaction.Transaction;
import dev.casty.transaction.TransactionBuilder;
import java.util.List;
import java.util.OptionalInt;

/** The checker's actors on one system, whichever release it runs. */
public interface Bank {
    TransactionBuilder over(List<Integer> ledgers, List<Integer> names);

    Before read(int key);

    /** Like {@link #read(int)}, but waits through a failover. */
    Before readPatiently(int key);

    Before read(Transaction tx, int key);

    Before book(int key, int operation, int amount);

    Before book(Transaction tx, int key, int operation, int amount);

    Before pass(Transaction tx, int key, int operation, int to);

    /** Gives a ledger a name if that is free, and releases its previous one. */
    void rename(Transaction tx, int key, int name);

    int owner(int name);

    int owner(Transaction tx, int name);

    void erase(int key);

    void startPayment(int operation, int from, int to, boolean isTrial);

    boolean isPaymentRunning(int operation);

    boolean hasView();

    /** Returns a ledger's balance in the view, if that lists it. */
    OptionalInt balanceInView(int key);
}
