package dev.casty.benchmarks.handover;

import dev.casty.benchmarks.fork.Database;
import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.fork.RunningJvm;
import dev.casty.benchmarks.fork.Spread;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Compares the throughput of a new instance alone, beside an old one without requests, and with requests to both.
 *
 * <p>Each phase starts with empty tables, on which the old instance serves the load. The new one therefore always
 * inherits reminders, sagas and deliveries, and has to load its actors. The rate of bookings shows whether requests were
 * fast only because background work was put off.
 *
 * <p>The optional arguments are the number of rounds, the seconds of a phase, and the seconds of the warm-up.
 */
public final class HandoverThroughput {
    private static final int CLIENTS = 32;
    private static final Duration OLD_LOAD = Duration.ofSeconds(2);

    /** Reported separately, because the new instance first repeats the bookkeeping that a running old one has yet to write. */
    private static final Duration TAKEOVER = Duration.ofSeconds(2);

    private enum Phase {
        ALONE,
        BESIDE_IDLE,
        REQUESTS_TO_BOTH
    }

    private record Rates(double answers, double bookings, double failures) {}

    private final Database database;
    private final RunningJvm old;
    private final RunningJvm next;
    private final Duration length;

    private HandoverThroughput(Database database, RunningJvm old, RunningJvm next, Duration length) {
        this.database = database;
        this.old = old;
        this.next = next;
        this.length = length;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException, SQLException {
        try (var database = Database.open(null);
                var old = fork("handover-old");
                var next = fork("handover-new")) {
            old.await();
            next.await();
            System.out.println(database.describe() + ", " + CLIENTS + " clients");
            var benchmark = new HandoverThroughput(database, old, next, Duration.ofSeconds(argument(arguments, 1, 5)));
            benchmark.warmUp(Duration.ofSeconds(argument(arguments, 2, 60)));
            benchmark.compare(argument(arguments, 0, 4));
        }
    }

    private void warmUp(Duration duration) throws IOException, InterruptedException, SQLException {
        old.call("open", database.newSchema());
        next.call("open", database.newSchema());
        serve(Map.of(old, CLIENTS, next, CLIENTS), duration);
        old.call("close");
        next.call("close");
        measure(Phase.BESIDE_IDLE); // compiles the code of the handover itself
    }

    private void compare(int rounds) throws IOException, InterruptedException, SQLException {
        var idle = new Spread();
        var both = new Spread();
        for (int round = 0; round < rounds; round++) {
            System.out.println("round " + (round + 1));
            // The baseline is in the middle and the others swap places, so that a drift favors no phase.
            boolean isIdleFirst = round % 2 == 0;
            double before = measure(isIdleFirst ? Phase.BESIDE_IDLE : Phase.REQUESTS_TO_BOTH);
            double alone = measure(Phase.ALONE);
            double after = measure(isIdleFirst ? Phase.REQUESTS_TO_BOTH : Phase.BESIDE_IDLE);
            idle.add(100 * (isIdleFirst ? before : after) / alone);
            both.add(100 * (isIdleFirst ? after : before) / alone);
        }
        print("Beside an old instance without requests", idle);
        print("With requests to both instances", both);
    }

    /** Returns the answered requests per second. */
    private double measure(Phase phase) throws IOException, InterruptedException, SQLException {
        var url = database.newSchema();
        old.call("open", url);
        serve(Map.of(old, CLIENTS), OLD_LOAD);
        if (phase == Phase.ALONE) {
            old.call("close");
        }
        next.call("open", url);
        var clients = switch (phase) {
            case ALONE -> Map.of(next, CLIENTS);
            case BESIDE_IDLE -> Map.of(old, 0, next, CLIENTS);
            case REQUESTS_TO_BOTH -> Map.of(old, CLIENTS / 2, next, CLIENTS / 2);
        };
        var takeover = serve(clients, TAKEOVER);
        double compiled = next.call("compiled").value();
        var rates = serve(clients, length);
        System.out.printf(
                "  %-16s %,7.0f requests/s (%,.0f at first), %,7.0f bookings/s, %.0f failures, %,.0f ms of JIT"
                        + " compilation%n",
                phase,
                rates.answers(),
                takeover.answers(),
                rates.bookings(),
                takeover.failures() + rates.failures(),
                next.call("compiled").value() - compiled);
        for (var instance : clients.keySet()) {
            instance.call("close");
        }
        return rates.answers();
    }

    private Rates serve(Map<RunningJvm, Integer> clients, Duration duration) throws IOException, InterruptedException {
        long start = System.nanoTime();
        for (var each : clients.entrySet()) {
            each.getKey().call("start", each.getValue(), length.plus(OLD_LOAD));
        }
        Thread.sleep(duration);
        double answers = 0;
        double bookings = 0;
        for (var instance : clients.keySet()) {
            var done = instance.call("stop");
            answers += done.value("answers");
            bookings += done.value("bookings");
        }
        double seconds = (System.nanoTime() - start) / 1e9;
        double failures = 0;
        for (var instance : clients.keySet()) {
            failures += instance.call("drain").value();
        }
        return new Rates(answers / seconds, bookings / seconds, failures);
    }

    private static RunningJvm fork(String name) throws IOException {
        var options = List.of("-Xms512m", "-Xmx512m");
        return new ForkedJvm(name, options, InstanceFork.class, List.of(), Duration.ofMinutes(2)).start();
    }

    private static int argument(String[] arguments, int index, int fallback) {
        return arguments.length > index ? Integer.parseInt(arguments[index]) : fallback;
    }

    private static void print(String label, Spread percent) {
        System.out.printf(
                "%s: %.0f%% of the throughput alone (median; %.0f%% to %.0f%%)%n",
                label, percent.median(), percent.min(), percent.max());
    }
}
