package dev.casty.tests.guarantees.execution;

import dev.casty.tests.guarantees.market.Market;
import dev.casty.tests.guarantees.market.Receipts;
import dev.casty.tests.guarantees.market.Sale;
import dev.casty.tests.guarantees.oracle.Oracle;
import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.trace.Observation;
import dev.casty.tests.guarantees.trace.Observation.Aspect;
import dev.casty.tests.guarantees.trace.Observation.Audited;
import dev.casty.tests.guarantees.trace.Observation.Flooded;
import java.time.Duration;
import java.util.List;

/** Makes the requests of a program's floods, and audits the stalls at the end. */
final class Flooder {
    /** Covers a retry that a clock jump has postponed, and the longest backoff. */
    private static final long MAX_WAIT_MILLIS =
            Duration.ofMinutes(Program.CLOCK_RANGE_MINUTES + 10).toMillis();

    /** The first requests of a run have usually succeeded, and their stalls are passivated when a later flood repeats them. */
    private static final int EARLY_REQUESTS = 30;

    /** Every so many requests, a recent one and an early one are repeated. */
    private static final int REQUESTS_PER_REPETITION = 4;

    private final Deployment deployment;
    private final World world;
    private final Receipts receipts = new Receipts();

    Flooder(Deployment deployment, World world) {
        this.deployment = deployment;
        this.world = world;
    }

    /** Makes the next request of a flood. The nodes take turns. */
    void request(Action.Flood flood) {
        int number = receipts.size();
        var nodes = deployment.nodes();
        var market = new Market(nodes.get(number % nodes.size()));
        var timeout = Duration.ofMillis(flood.timeoutMillis());
        receipts.start(market, new Sale(number, number % flood.stalls(), flood.busyMillis(), timeout), flood.way());
        if (number % REQUESTS_PER_REPETITION == 0) {
            receipts.repeat(market, number / 2);
        } else if (number % REQUESTS_PER_REPETITION == 2) {
            receipts.repeat(market, number / REQUESTS_PER_REPETITION % EARLY_REQUESTS);
        }
    }

    /** Must be called when all faults have ended. Checks the stalls, repeats every id, and checks them again after a crash. */
    List<Observation> audit() {
        var recorder = world.recorder();
        if (receipts.size() == 0) {
            return List.of();
        }
        long end = recorder.now().millis() + MAX_WAIT_MILLIS;
        for (long pause = 1_000; !receipts.haveSettled(market()); pause *= 2) {
            if (recorder.now().millis() > end) {
                return List.of(new Audited(recorder.now(), Aspect.SAGA, "the visits", "ended", "running"));
            }
            deployment.advance(Math.min(pause, Oracle.PATIENCE_MILLIS));
        }
        receipts.check(market());
        receipts.repeatAll(market());
        deployment.crashAll();
        var problems = receipts.check(market());
        return List.of(
                new Audited(recorder.now(), Aspect.OVERLOAD, "the stalls", List.of(), problems),
                new Flooded(recorder.now(), receipts.size(), receipts.shedRequests(), receipts.withdrawnCalls()));
    }

    private Market market() {
        return new Market(deployment.nodes().getFirst());
    }
}
