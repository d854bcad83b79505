package dev.casty.tests.guarantees.bank;

import dev.casty.saga.SagaStatus;
import dev.casty.transaction.Transaction;
import dev.casty.transaction.TransactionBuilder;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The checker's actors on one system, whichever release it runs. */
public interface Bank {
    int INITIAL_BALANCE = 10;

    /** The keyed name of the sagas. */
    String PAYMENTS = "shop.payment";

    TransactionBuilder over(List<Integer> accounts, List<Integer> names);

    Before read(int key);

    /** Like {@link #read(int)}, but waits through a failover. */
    Before readPatiently(int key);

    Before read(Transaction tx, int key);

    Before book(int key, int operation, int amount);

    Before book(Transaction tx, int key, int operation, int amount);

    Before pass(Transaction tx, int key, int operation, int to);

    /** Gives an account a name if that is free, and releases its previous one. */
    void rename(Transaction tx, int key, int name);

    int owner(int name);

    int owner(Transaction tx, int name);

    void erase(int key);

    void startPayment(int operation, int from, int to, boolean isTrial);

    /** Returns the status of a saga, unless it has never started. */
    Optional<SagaStatus> payment(int operation);

    /** Continues a saga as if its current step or undo had succeeded. */
    void skipStep(int operation);

    /** Returns an account's balance in the view, or -1 if it has no row there. The first release has no view. */
    OptionalInt balanceInView(int key);
}
