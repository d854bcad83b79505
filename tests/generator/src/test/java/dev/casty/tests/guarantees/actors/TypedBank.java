package dev.casty.tests.guarantees.actors;

import dev.casty.ActorRef;
import dev.casty.ActorSystem;
import dev.casty.saga.GetStatus;
import dev.casty.saga.Resolve;
import dev.casty.saga.SagaStatus;
import dev.casty.tests.guarantees.bank.Bank;
import dev.casty.tests.guarantees.bank.Before;
import dev.casty.transaction.Transaction;
import dev.casty.transaction.TransactionBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Calls the actors of the release with which it was compiled. */
record TypedBank(ActorSystem system) implements Bank {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @Override
    public TransactionBuilder over(List<Integer> accounts, List<Integer> names) {
        var all = new ArrayList<ActorRef>();
        accounts.forEach(each -> all.add(account(each)));
        names.forEach(each -> all.add(name(each)));
        return system.transaction(all);
    }

    @Override
    public Before read(int key) {
        return account(key).ask(new BankAccount.Read());
    }

    @Override
    public Before readPatiently(int key) {
        return account(key).ask(new BankAccount.Read(), PATIENCE);
    }

    @Override
    public Before read(Transaction tx, int key) {
        return account(key).within(tx).ask(new BankAccount.Read());
    }

    @Override
    public Before book(int key, int operation, int amount) {
        return account(key).ask(new BankAccount.Book(operation, amount));
    }

    @Override
    public Before book(Transaction tx, int key, int operation, int amount) {
        return account(key).within(tx).ask(new BankAccount.Book(operation, amount));
    }

    @Override
    public Before pass(Transaction tx, int key, int operation, int to) {
        return account(key).within(tx).ask(new BankAccount.Pass(operation, to));
    }

    @Override
    public void rename(Transaction tx, int key, int name) {
        if (name(name).within(tx).ask(new Name.Take(key))) {
            int old = account(key).within(tx).ask(new BankAccount.Rename(name));
            if (old != BankAccount.NO_NAME) {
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
        account(key).ask(new BankAccount.Erase());
    }

    @Override
    public void startPayment(int operation, int from, int to, boolean isTrial) {
        PaymentRef.of(system, operation).ask(new Payment.Order(from, to, isTrial));
    }

    @Override
    public Optional<SagaStatus> payment(int operation) {
        return PaymentRef.find(system, operation).map(each -> each.ask(new GetStatus(), PATIENCE));
    }

    @Override
    public void skipStep(int operation) {
        PaymentRef.of(system, operation)
                .ask(Resolve.skip(payment(operation).orElseThrow().step()), PATIENCE);
    }

    @Override
    public OptionalInt balanceInView(int key) {
        return OptionalInt.empty();
    }

    private BankAccountRef account(int key) {
        return BankAccountRef.of(system, key);
    }

    private NameRef name(int name) {
        return NameRef.of(system, name);
    }
}
