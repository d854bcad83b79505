package dev.casty.tests.transactions;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.postgres.PostgresJournal;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/**
 * A node that makes random transfers and audits, and prints a line for each. The first line of its input stops the transfers,
 * after which it prints the number of held actors. It exits at the end of its input.
 */
final class TellerProcess {
    static final int ACCOUNTS = 16;
    static final long INITIAL_BALANCE = 1_000;

    private static final int CALLERS = 4;
    private static final int TRANSFERS_PER_AUDIT = 50;

    private TellerProcess() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        var system = ClusterSystem.start(ClusterConfig.local()
                .port(0)
                .lease(Duration.ofSeconds(3))
                .journal(PostgresJournal.at(args[0]))
                .build());
        var isStopped = new AtomicBoolean();
        var callers = IntStream.range(0, CALLERS)
                .mapToObj(_ -> Thread.ofVirtual().start(() -> work(system, isStopped)))
                .toList();
        if (System.in.read() >= 0) {
            isStopped.set(true);
            for (var each : callers) {
                each.join();
            }
            System.out.println("stopped");
            while (System.in.read() >= 0) {
                System.out.println("held " + (long) held(system));
            }
        }
        Runtime.getRuntime().halt(0);
    }

    private static double held(ActorSystem system) {
        return system.figures().stream()
                .filter(each -> each.measure().name().equals("casty.transactions.held"))
                .findFirst()
                .orElseThrow()
                .value();
    }

    private static void work(ActorSystem system, AtomicBoolean isStopped) {
        var accounts = IntStream.range(0, ACCOUNTS)
                .mapToObj(each -> AccountRef.of(system, each))
                .toList();
        var random = ThreadLocalRandom.current();
        int untilAudit = 0;
        while (!isStopped.get()) {
            var from = accounts.get(random.nextInt(ACCOUNTS));
            var to = accounts.get((accounts.indexOf(from) + random.nextInt(1, ACCOUNTS)) % ACCOUNTS);
            long cents = random.nextLong(1, 100);
            try {
                if (untilAudit == 0) {
                    long total = system.transaction(accounts)
                            .call(tx -> accounts.stream()
                                    .mapToLong(each -> each.within(tx).ask(new Account.Balance()))
                                    .sum());
                    System.out.println("total " + total);
                    untilAudit = TRANSFERS_PER_AUDIT;
                }
                system.transaction(from, to).once(UUID.randomUUID().toString()).run(tx -> {
                    to.within(tx).ask(new Account.Credit(cents));
                    from.within(tx).ask(new Account.Debit(cents));
                });
                System.out.println("transferred");
                untilAudit--;
            } catch (InsufficientFunds _) {
                System.out.println("refused");
            } catch (AskException e) {
                System.out.println(e.mayHaveBeenProcessed() ? "unknown" : "aborted");
            }
        }
    }
}
