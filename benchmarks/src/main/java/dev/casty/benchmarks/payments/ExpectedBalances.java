package dev.casty.benchmarks.payments;

import dev.casty.benchmarks.subject.Parallel;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/** The balances that the acknowledged payments imply, and their audit. Thread-safe. */
final class ExpectedBalances {
    private final AtomicLongArray accounts;
    private final AtomicLongArray wallets;
    private volatile boolean hasWallets;

    ExpectedBalances(int owners) {
        accounts = new AtomicLongArray(owners);
        wallets = new AtomicLongArray(owners);
    }

    void add(Payment payment) {
        boolean isWallet = payment.load() == PaymentLoad.WALLET;
        if (isWallet) {
            hasWallets = true;
        }
        for (int owner : payment.owners()) {
            (isWallet ? wallets : accounts).addAndGet(owner, payment.centsFor(owner));
        }
    }

    long ofAccount(int owner) {
        return accounts.get(owner);
    }

    /** Reads all committed balances with one query, so that the audit activates no actors. */
    long countWrongAccounts(PaymentNode node, Connection database) throws SQLException {
        var stored = new long[accounts.length()];
        try (var statement = database.createStatement();
                var rows = statement.executeQuery(node.balancesQuery())) {
            while (rows.next()) {
                stored[rows.getInt(1)] = rows.getLong(2);
            }
        }
        return IntStream.range(0, stored.length)
                .filter(owner -> stored[owner] != accounts.get(owner))
                .count();
    }

    /** Wallets have no view, so each is asked. Beyond the usual number of owners, empty wallets are skipped. */
    long countWrongWallets(PaymentNode node) throws InterruptedException, ExecutionException {
        int[] owners = IntStream.range(0, hasWallets ? wallets.length() : 0)
                .filter(owner -> owner < PaymentCase.USUAL_ACCOUNTS || wallets.get(owner) != 0)
                .toArray();
        return Collections.frequency(
                Parallel.map(owners.length, i -> node.walletBalance(owners[i]) == wallets.get(owners[i])), false);
    }
}
