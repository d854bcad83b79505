package dev.casty.benchmarks.carts;

import dev.casty.benchmarks.fork.ParentJvm;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.fork.RunningJvm;
import dev.casty.benchmarks.fork.WarmUp;
import dev.casty.benchmarks.subject.Callers;
import dev.casty.benchmarks.subject.Deployment;
import dev.casty.benchmarks.subject.DistantDatabase;
import dev.casty.benchmarks.subject.Parallel;
import dev.casty.benchmarks.subject.Subject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The main class of a JVM that runs all nodes of one subject, and their callers, on the harness's commands. */
final class CartsFork {
    static final String RATE = "rate";
    static final String CALLS = "calls";
    static final String P99 = "p99-nanos";
    static final String FAILED = "failed";
    static final String SECONDS = "seconds";
    static final String STORED = "stored";
    /** The number of cold carts that were still in memory when they were called. */
    static final String RESIDENT = "resident";

    /** The periods after the start, in seconds, whose average throughput is reported. */
    static final List<Integer> FIRST_SECONDS = List.of(5, 15, 60);

    /** The unmeasured start of a round, after which cold carts are passivated as fast as they are activated. */
    private static final Duration LEAD_IN = CartId.IDLE;

    static final Duration MAX_WARM_UP = Duration.ofMinutes(5);

    private static final Duration FORK_TIMEOUT = MAX_WARM_UP.plusMinutes(1);

    private final Subject subject;
    private final List<CartNode> nodes;
    private final List<CartTraffic> traffics;

    enum Command {
        /** Takes the minimum and maximum duration. */
        WARM_UP,
        /** Takes a lookup, a load and a duration. Runs a round that may create cold carts. */
        REHEARSE,
        /** Takes a lookup, a load and a duration. */
        MEASURE,
        /** Takes a lookup, and reports its {@link Audit.Expectation}. */
        EXPECTATION,
        /** Takes a lookup and the numbers of new and cold carts, and reports the items in the audited carts. */
        AUDIT
    }

    private CartsFork(Deployment deployment) throws InterruptedException, ExecutionException {
        subject = deployment.subject();
        traffics = Lookup.of(subject).stream().map(CartTraffic::new).toList();
        nodes = Parallel.map(subject.nodes(), node -> CartNode.start(deployment, node));
    }

    static RunningJvm start(String purpose, Deployment deployment, List<String> jvmOptions) throws IOException {
        return deployment.fork(purpose, CartsFork.class, jvmOptions, FORK_TIMEOUT);
    }

    public static void main(String[] args) {
        ParentJvm.serve(() -> new CartsFork(Deployment.parse(args))::execute);
    }

    private void execute(List<String> words) throws InterruptedException, ExecutionException {
        var command = Command.valueOf(words.getFirst());
        switch (command) {
            case WARM_UP -> warmUp(Duration.parse(words.get(1)), Duration.parse(words.get(2)));
            case REHEARSE, MEASURE ->
                round(command, traffic(words.get(1)), CartLoad.valueOf(words.get(2)), Duration.parse(words.get(3)));
            case EXPECTATION -> traffic(words.get(1)).expectation().print();
            case AUDIT ->
                audit(CartTraffic.audited(
                        Lookup.valueOf(words.get(1)), Integer.parseInt(words.get(2)), Integer.parseInt(words.get(3))));
        }
    }

    private CartTraffic traffic(String lookup) {
        return traffics.get(Lookup.of(subject).indexOf(Lookup.valueOf(lookup)));
    }

    /** Returns the name of the reading for one of {@link #FIRST_SECONDS}. */
    static String first(int seconds) {
        return "first-" + seconds;
    }

    private void warmUp(Duration minimum, Duration limit) throws InterruptedException {
        var warmUp = new WarmUp(limit);
        long startNanos = System.nanoTime();
        var callers = startCallers(traffics, CartTraffic::nextMixed);
        int seconds = 0;
        do {
            callers.runFor(Duration.ofSeconds(++seconds).minusNanos(System.nanoTime() - startNanos));
            if (FIRST_SECONDS.contains(seconds)) {
                new Reading(first(seconds), rate(callers.completed(), startNanos)).print();
            }
        } while (!warmUp.isOver() || seconds < minimum.toSeconds());
        callers.stop();
        ParentJvm.report(warmUp);
        new Reading(SECONDS, seconds).print();
        new Reading(FAILED, (double) callers.failed()).print();
    }

    private void round(Command command, CartTraffic traffic, CartLoad load, Duration length)
            throws InterruptedException {
        boolean storedOnly = load == CartLoad.COLD && command == Command.MEASURE;
        traffic.rewind();
        DistantDatabase.setRoundTrip(load.roundTrip());
        long activations = Activations.count();
        long startNanos = System.nanoTime();
        long skipped = 0;
        var callers = startCallers(List.of(traffic), each -> storedOnly ? each.nextStored() : each.next(load));
        if (callers.runFor(LEAD_IN)) {
            callers.takeLatencyNanos();
            skipped = callers.completed();
            startNanos = System.nanoTime();
            callers.runFor(length);
        }
        double rate = rate(callers.completed() - skipped, startNanos);
        // The latencies include the calls in flight, because those of starved callers are among them.
        callers.stop();
        DistantDatabase.setRoundTrip(Duration.ZERO);
        new Reading(RATE, rate).print();
        new Reading(CALLS, (double) callers.completed()).print();
        new Reading(P99, (double) callers.takeLatencyNanos().getValueAtPercentile(99)).print();
        new Reading(FAILED, (double) callers.failed()).print();
        if (load == CartLoad.COLD && subject.hasActors()) {
            new Reading(RESIDENT, (double) (callers.completed() - (Activations.count() - activations))).print();
            Thread.sleep(CartId.IDLE.multipliedBy(2));
        }
    }

    /** Divides the callers among the nodes and the given sets of carts. A null call ends the load. */
    private Callers startCallers(List<CartTraffic> sets, Function<CartTraffic, CartTraffic.@Nullable Call> source) {
        return new Callers(caller -> {
            var node = nodes.get(caller % nodes.size());
            var traffic = sets.get(caller / nodes.size() % sets.size());
            var call = source.apply(traffic);
            if (call == null) {
                return false;
            }
            if (call.isChange()) {
                node.add(call.cart());
            } else {
                node.count(call.cart());
            }
            traffic.acknowledge(call);
            return true;
        });
    }

    private static double rate(long calls, long startNanos) {
        return calls * 1e9 / (System.nanoTime() - startNanos);
    }

    private void audit(List<CartId> carts) throws InterruptedException, ExecutionException {
        List<Long> items = Parallel.map(carts.size(), i -> nodes.getFirst().count(carts.get(i)));
        new Reading(STORED, items.stream().mapToDouble(Long::doubleValue).sum()).print();
    }
}
