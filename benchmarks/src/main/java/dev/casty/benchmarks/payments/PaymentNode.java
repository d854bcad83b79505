package dev.casty.benchmarks.payments;

import java.sql.SQLException;

/** One instance of the payment service. Its methods block and are thread-safe. Accounts may be overdrawn. */
interface PaymentNode extends AutoCloseable {
    /** Returns once the payment is durable, which may be before its credit is handled. */
    void pay(Payment payment) throws SQLException;

    /** Returns the balance of an owner's wallet, which {@link PaymentLoad#WALLET} uses. */
    long walletBalance(int owner) throws SQLException;

    /** Returns the balance of an owner's account, which all other loads use. */
    long accountBalance(int owner) throws SQLException;

    /** Returns a query for the owner and the committed balance of every account whose balance isn't zero. */
    String balancesQuery();

    @Override
    void close();
}
