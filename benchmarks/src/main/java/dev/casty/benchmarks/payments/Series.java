package dev.casty.benchmarks.payments;

import dev.casty.benchmarks.fork.BackgroundLoad;
import dev.casty.benchmarks.fork.Database;
import dev.casty.benchmarks.fork.Spread;
import dev.casty.benchmarks.fork.WarmUp;
import dev.casty.benchmarks.payments.PaymentsFork.Command;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** Measures the bursts of one contestant in one case, which become a row of its table. */
final class Series {
    /** Lets queues fill, and puts the edges of a burst between the times at which connections publish counters. */
    private static final Duration RAMP_UP = Duration.ofMillis(400);

    /** Uses each account four times. Closing a channel takes three further changes of its two accounts. */
    private static final int LEAD_IN_PAYMENTS_PER_ACCOUNT = 2;

    /** A longer lead-in isn't repeated for each round. */
    private static final int MAX_REPEATED_LEAD_IN_SECONDS = 15;

    private static final int MAX_DISCARDED_BURSTS = 4;

    private final Contestant contestant;
    private final PaymentCase conditions;
    private final PaymentOptions options;
    private final Map<Metric, Spread> values = new EnumMap<>(Metric.class);
    private final Set<String> notes = new LinkedHashSet<>();
    private int bursts;
    private int discarded;

    Series(Contestant contestant, PaymentCase conditions, PaymentOptions options) {
        this.contestant = contestant;
        this.conditions = conditions;
        this.options = options;
        if (!contestant.curve(conditions.load()).isCompilerIdle()) {
            notes.add("† warm-up reached its limit");
        }
    }

    Contestant contestant() {
        return contestant;
    }

    Spread of(Metric metric) {
        return values.computeIfAbsent(metric, _ -> new Spread());
    }

    String notes() {
        return String.join("; ", notes);
    }

    void markFailed() {
        notes.add("**failed**");
    }

    boolean isComplete() {
        return bursts == options.rounds();
    }

    /** Measures at least one burst, and leaves the contestant without pending work. */
    void takeTurn(Database database) throws IOException, InterruptedException, SQLException {
        var load = conditions.load();
        boolean leavesWork = contestant.leavesWork(load);
        contestant.open(database, conditions.accounts());
        if (load == PaymentLoad.STORED_IDS) {
            contestant.storeIds();
        } else if (!leavesWork) {
            contestant.activate(conditions.accounts());
        }
        BackgroundLoad.awaitQuiet();
        var jvm = contestant.jvm();
        jvm.call(Command.START, load, conditions.callers(), conditions.accounts(), conditions.roundTripMillis());
        Thread.sleep(RAMP_UP);
        boolean isOnlyTurn = leavesWork && (leadIn() > MAX_REPEATED_LEAD_IN_SECONDS || load == PaymentLoad.STORED_IDS);
        int target = isOnlyTurn ? options.rounds() : bursts + 1;
        if (target > bursts + 1) {
            notes.add("consecutive bursts");
        }
        while (bursts < target) {
            burst(database);
        }
        if (!contestant.stopCallers()) {
            notes.add("**calls failed**");
        }
        if (isComplete()) {
            contestant.audit();
            of(Metric.HEAP).add(jvm.call(Command.HEAP).value());
        }
        if (leavesWork) {
            contestant.discard();
        }
    }

    /**
     * Waits until a burst inherits about as much bookkeeping as it leaves behind, and returns the seconds that took.
     * Bookkeeping shares an actor's next changes, or runs after a delay if there are none, as for a finished saga.
     */
    private int leadIn() throws IOException, InterruptedException {
        boolean mayEndEarly = conditions.load() != PaymentLoad.SAGA && conditions.load() != PaymentLoad.STORED_IDS;
        double payments = 0;
        for (int seconds = 1; seconds <= conditions.maxLeadInSeconds(); seconds++) {
            payments += contestant.jvm().call(Command.OBSERVE).value(Metric.RATE.name());
            if (mayEndEarly && payments / conditions.accounts() >= LEAD_IN_PAYMENTS_PER_ACCOUNT) {
                return seconds;
            }
        }
        if (conditions.maxLeadInSeconds() < PaymentCase.FULL_LEAD_IN_SECONDS) {
            notes.add("omits work deferred beyond " + conditions.maxLeadInSeconds() + " s");
        }
        return conditions.maxLeadInSeconds();
    }

    private void burst(Database database) throws IOException, InterruptedException {
        var othersCpu = contestant.jvm().startCpuTimerOfOthers();
        var databaseCpu = database.startCpuTimer();
        long startNanos = System.nanoTime();
        var result = contestant.jvm().call(Command.BURST, options.burstSecondsOf(conditions.load()));
        long databaseNanos = databaseCpu.elapsedNanos();
        double nanos = (double) (System.nanoTime() - startNanos);
        if (result.value(Metric.COMPILER.name()) >= WarmUp.MAX_COMPILER_SHARE) {
            if (!options.quick() && discarded < MAX_DISCARDED_BURSTS) {
                discarded++;
                return;
            }
            notes.add("† compiler busy in a burst");
        }
        bursts++;
        result.readings().forEach(each -> of(Metric.valueOf(each.name())).add(each.value()));
        of(Metric.OTHER_JVMS).add(othersCpu.elapsedNanos() / nanos);
        double rate = result.value(Metric.RATE.name());
        if (databaseNanos > 0 && rate > 0) {
            of(Metric.DATABASE_CPU).add(databaseNanos / nanos * 1e6 / rate);
        }
        System.out.printf(
                "%s, burst %d: %.0f per second%n", contestant.variant().id(), bursts, rate);
    }
}
