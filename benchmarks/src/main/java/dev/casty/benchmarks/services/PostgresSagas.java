package dev.casty.benchmarks.services;

import dev.casty.ActorSystem;
import dev.casty.benchmarks.fork.Timing;
import dev.casty.benchmarks.workload.AskWindow;
import dev.casty.postgres.PostgresJournal;
import dev.casty.testkit.postgres.PostgresServer;
import java.util.List;

/** Compares the time per saga step of Casty and DBOS on one PostgreSQL server. Every saga is a new actor or workflow. */
final class PostgresSagas {
    private static final int SAGAS = 512;
    private static final List<String> AGENCIES = List.of("car", "hotel", "flight");
    private static final int STEPS = SAGAS * AGENCIES.size();

    /** A batch of DBOS takes about a second, and the JIT compiler needs many batches. */
    private static final int TIME_FACTOR = 4;

    private final ActorSystem system;
    private long started;

    private PostgresSagas(ActorSystem system) {
        this.system = system;
    }

    static void compare(Timing timing) throws Exception {
        var longer = new Timing(
                timing.warmUp().multipliedBy(TIME_FACTOR),
                timing.iterations(),
                timing.iteration().multipliedBy(TIME_FACTOR));
        try (var server = PostgresServer.start("fsync=on");
                var dbos = new DbosSagas(server.url());
                var system = ActorSystem.builder()
                        .journal(PostgresJournal.at(server.url()))
                        .askTimeout(Saga.TIMEOUT)
                        .build()) {
            var casty = new PostgresSagas(system);
            new AlternatingRounds(longer, System::nanoTime)
                    .compare(() -> verified(casty.run()), () -> verified(dbos.run(SAGAS, AGENCIES.size())));
        }
    }

    private long run() {
        return AskWindow.ask(SAGAS, SAGAS, i -> {
            var owners = AGENCIES.stream()
                    .map(each -> each + i % LocalAccounts.MAX_ACCOUNTS)
                    .toList();
            return SagaRef.of(system, started++).once("book").askAsync(new Saga.Run(owners, owners.size()));
        });
    }

    private static int verified(long steps) {
        AlternatingRounds.verify("the number of steps", steps, STEPS);
        return STEPS;
    }
}
