package dev.casty.benchmarks.payments;

import java.sql.SQLException;

/** One instance of the payment service. Its methods block and are thread-safe. Accounts may be overdrawn. */
interface PaymentNode extends AutoCloseable {
    /** Returns once the payment is durable, which may be before its credit is handled. */
    void pay(Payment payment) throws SQLException;

    /** Returns the sum of an owner's wallet, which plain payments use, and account, which all others use. */
    long balance(int owner) throws SQLException;

    @Override
    void close();
}
