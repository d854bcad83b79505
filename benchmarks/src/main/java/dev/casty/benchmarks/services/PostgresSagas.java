package dev.casty.benchmarks.services;

import dev.casty.ActorSystem;
import dev.casty.benchmarks.fork.Database;
import dev.casty.benchmarks.fork.Timing;
import dev.casty.benchmarks.workload.AskWindow;
import dev.casty.postgres.PostgresJournal;
import dev.casty.saga.GetResult;
import dev.casty.testkit.postgres.PostgresServer;
import java.time.Duration;

/** Compares the time per saga step of Casty and DBOS on one PostgreSQL server. Every saga is a new actor or workflow. */
final class PostgresSagas {
    private static final int SAGAS = 512;
    private static final int STEPS_PER_SAGA = 3;
    private static final int NARROW = 100;
    private static final int STEPS = SAGAS * STEPS_PER_SAGA;

    /** A batch of DBOS takes about a second, and the JIT compiler needs many batches. */
    private static final int TIME_FACTOR = 4;

    private static final int WARM_UP_FACTOR = 20;

    private final ActorSystem system;
    private long started;

    private PostgresSagas(ActorSystem system) {
        this.system = system;
    }

    static void compare(Timing timing) throws Exception {
        try (var server = PostgresServer.start("fsync=on");
                var dbos = new DbosSagas(server.url());
                var system = start(server.url())) {
            var casty = new PostgresSagas(system);
            new AlternatingRounds(longer(timing), System::nanoTime)
                    .compare(() -> verified(casty.run(SAGAS, 0)), () -> verified(dbos.run(SAGAS, STEPS_PER_SAGA)));
        }
    }

    private long run(int sagas, int calls) {
        return AskWindow.ask(sagas, sagas, _ -> {
            var journey = JourneyRef.of(system, started++);
            journey.send(new Journey.Plan(calls));
            return journey.askAsync(new GetResult());
        });
    }

    /** Compares the CPU time per call of a wide and a narrow fan-out, in this process and the database together. */
    static void compareFanOuts(Timing timing) throws Exception {
        try (var database = Database.open(null);
                var system = start(database.newSchema())) {
            var casty = new PostgresSagas(system);
            casty.fanOut(NARROW);
            var server = database.startCpuTimer();
            new AlternatingRounds(
                            longer(timing),
                            () -> server.elapsedNanos()
                                    + ProcessHandle.current()
                                            .info()
                                            .totalCpuDuration()
                                            .orElseThrow()
                                            .toNanos())
                    .compare(() -> casty.fanOut(10 * NARROW), () -> casty.fanOut(NARROW));
        }
    }

    private int fanOut(int calls) {
        AlternatingRounds.verify("the number of steps and calls", run(1, calls), STEPS_PER_SAGA + calls);
        return calls;
    }

    private static ActorSystem start(String url) {
        return ActorSystem.builder()
                .journal(PostgresJournal.at(url))
                .askTimeout(Duration.ofMinutes(1))
                .build();
    }

    static Timing longer(Timing timing) {
        return new Timing(
                timing.warmUp().multipliedBy(WARM_UP_FACTOR),
                timing.iterations(),
                timing.iteration().multipliedBy(TIME_FACTOR));
    }

    private static int verified(long steps) {
        AlternatingRounds.verify("the number of steps", steps, STEPS);
        return STEPS;
    }
}
