package dev.casty.tests.transactions.checker;

import dev.casty.ActorRef;
import dev.casty.ActorSystem;
import dev.casty.saga.GetStatus;
import dev.casty.saga.SagaStatus.Phase;
import dev.casty.transaction.Transaction;
import dev.casty.transaction.TransactionBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/** Calls the actors of the release with which it was compiled. */
record TypedBank(ActorSystem system) implements Bank {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @Override
    public TransactionBuilder over(List<Integer> ledgers, List<Integer> names) {
        var all = new ArrayList<ActorRef>();
        ledgers.forEach(each -> all.add(ledger(each)));
        names.forEach(each -> all.add(name(each)));
        return system.transaction(all);
    }

    @Override
    public Before read(int key) {
        return ledger(key).ask(new Ledger.Read());
    }

    @Override
    public Before readPatiently(int key) {
        return ledger(key).ask(new Ledger.Read(), PATIENCE);
    }

    @Override
    public Before read(Transaction tx, int key) {
        return ledger(key).within(tx).ask(new Ledger.Read());
    }

    @Override
    public Before book(int key, int operation, int amount) {
        return ledger(key).ask(new Ledger.Book(operation, amount));
    }

    @Override
    public Before book(Transaction tx, int key, int operation, int amount) {
        return ledger(key).within(tx).ask(new Ledger.Book(operation, amount));
    }

    @Override
    public Before pass(Transaction tx, int key, int operation, int to) {
        return ledger(key).within(tx).ask(new Ledger.Pass(operation, to));
    }

    @Override
    public void rename(Transaction tx, int key, int name) {
        if (name(name).within(tx).ask(new Name.Take(key))) {
            int old = ledger(key).within(tx).ask(new Ledger.Rename(name));
            if (old != Ledger.NO_NAME) {
                name(old).within(tx).ask(new Name.Release());
            }
        }
    }

    @Override
    public int owner(int name) {
        return name(name).ask(new Name.Owner(), PATIENCE);
    }

    @Override
    public int owner(Transaction tx, int name) {
        return name(name).within(tx).ask(new Name.Owner());
    }

    @Override
    public void erase(int key) {
        ledger(key).ask(new Ledger.Erase());
    }

    @Override
    public void startPayment(int operation, int from, int to, boolean isTrial) {
        PaymentRef.of(system, operation).ask(new Payment.Order(from, to, isTrial));
    }

    @Override
    public boolean isPaymentRunning(int operation) {
        return PaymentRef.of(system, operation).ask(new GetStatus(), PATIENCE).phase() == Phase.RUNNING;
    }

    @Override
    public boolean hasView() {
        return false;
    }

    @Override
    public OptionalInt balanceInView(int key) {
        return OptionalInt.empty();
    }

    private LedgerRef ledger(int key) {
        return LedgerRef.of(system, key);
    }

    private NameRef name(int name) {
        return NameRef.of(system, name);
    }
}
