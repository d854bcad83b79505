package dev.casty.tests.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterScope;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** The accounts between which the tests transfer money, and the rules that their statements must satisfy. */
final class Bank {
    static final int ACCOUNTS = 8;

    private Bank() {}

    static AccountRef account(ActorSystem node, int number) {
        return node.actor("account-" + number, AccountRef.spec().scope(ClusterScope.replicas(3)));
    }

    static CompletableFuture<Boolean> transfer(ActorSystem node, long id, RandomGenerator random) {
        var transfer = new Account.Transfer(id, account(node, random.nextInt(ACCOUNTS)), random.nextInt(1, 100));
        return account(node, random.nextInt(ACCOUNTS)).askAsync(transfer);
    }

    /** Checks that each transfer was credited exactly once, and that the required ones are among them. */
    static void assertSettled(ActorSystem node, Set<Long> required) {
        var statements = IntStream.range(0, ACCOUNTS)
                .mapToObj(each -> account(node, each).ask(new Account.Audit()))
                .toList();
        var sent = statements.stream()
                .flatMap(each -> each.sent().stream())
                .sorted()
                .toList();
        var received = statements.stream()
                .flatMap(each -> each.received().stream())
                .sorted()
                .toList();
        var missing = new TreeSet<>(required);
        sent.forEach(missing::remove);

        assertThat(missing).as("the acknowledged transfers that are missing").isEmpty();
        assertThat(statements.stream().mapToLong(Account.Statement::balance).sum())
                .as("the sum of all balances")
                .isZero();
        assertThat(received).as("the credited transfers").isEqualTo(sent);
    }
}
