package dev.casty.benchmarks.payments;

import dev.casty.ActorSystem;
import dev.casty.cluster.QuorumUnavailableException;
import dev.casty.saga.GetResult;

/** The payment service on Casty. No ref is kept between calls. */
record CastyPayments(ActorSystem system) implements PaymentNode {
    @Override
    public void pay(Payment payment) {
        switch (payment.load()) {
            case WALLET ->
                WalletRef.of(system, payment.payer())
                        .once(payment.id())
                        .ask(new Wallet.Pay(payment.payee(), Payment.CENTS));
            case DEPOSIT ->
                AccountRef.of(system, payment.payee()).once(payment.id()).ask(new Account.Book(Payment.CENTS));
            case TRANSFER, MERCHANT, STORED_IDS ->
                AccountRef.of(system, payment.payer())
                        .once(payment.id())
                        .ask(new Account.Pay(payment.payee(), Payment.CENTS));
            case ATOMIC, CONTENDED -> {
                var payer = AccountRef.of(system, payment.payer());
                var payee = AccountRef.of(system, payment.payee());
                system.transaction(payer, payee).once(payment.id()).run(tx -> {
                    payer.within(tx).ask(new Account.Book(-Payment.CENTS));
                    payee.within(tx).ask(new Account.Book(Payment.CENTS));
                });
            }
            case SAGA -> {
                var transfer = TransferRef.of(system, payment.id());
                transfer.ask(new Transfer.Order(payment.payer(), payment.payee(), Payment.CENTS));
                awaitResult(transfer);
            }
        }
    }

    /** A waiting ask fails if its saga moves, as some do while a new cluster balances its shards. */
    private static void awaitResult(TransferRef transfer) {
        try {
            transfer.ask(new GetResult());
        } catch (QuorumUnavailableException moved) {
            transfer.ask(new GetResult());
        }
    }

    @Override
    public long walletBalance(int owner) {
        return WalletRef.of(system, owner).ask(new Wallet.GetBalance());
    }

    @Override
    public long accountBalance(int owner) {
        return AccountRef.of(system, owner).ask(new Account.GetBalance());
    }

    @Override
    public String balancesQuery() {
        return "SELECT substring(actor_name FROM '[0-9]+$')::int, balance FROM casty_view_balance WHERE balance <> 0";
    }

    @Override
    public void close() {
        system.close();
    }
}
