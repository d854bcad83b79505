package dev.casty.tests.faults;

import dev.casty.tests.faults.lab.Lab;
import dev.casty.tests.faults.lab.Site;
import dev.casty.tests.faults.lab.Step;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Injects a series of faults into a cluster of real processes under load. After each fault, {@link Stream} checks the
 * messages, {@link History} the asks and {@link Judge} the membership events.
 */
final class FaultRun implements Faults.Cluster {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    /** How long dead letters may take to appear in the logs. */
    private static final Duration WRITING = Duration.ofSeconds(10);

    private static final long LOOK_NANOS = 5_000_000;

    private final Lab lab;
    private final int nodes;
    private final Pace pace;
    private final Site site;
    private final Judge judge;
    private final History history = new History();
    private int round;
    private long agreedAt;
    private long came;
    private long asked;

    /**
     * Creates a run without starting any process.
     *
     * @param lab is closed when this run is closed
     * @param logs an existing directory
     */
    FaultRun(Lab lab, Path logs, int nodes, Pace pace) {
        this.lab = lab;
        this.nodes = nodes;
        this.pace = pace;
        site = new Site(lab, logs, new Program(), history);
        judge = new Judge(nodes, pace, site::nameOf, this::address);
    }

    /** The command line of a {@link FaultNode}. */
    private final class Program implements Site.Program {
        @Override
        public Class<?> main() {
            return FaultNode.class;
        }

        @Override
        public List<String> arguments(String process, int number) {
            var arguments = new ArrayList<>(List.of(process, "" + number, pace.name()));
            IntStream.range(0, nodes).mapToObj(lab::host).forEach(arguments::add);
            return arguments;
        }
    }

    private String address(int node) {
        return lab.host(node) + ":" + FaultNode.PORT;
    }

    @Override
    public void start() {
        site.start(0);
        await("the first process is ready", () -> history.isReady(site.nameOf(0)));
        IntStream.range(1, nodes).forEach(site::start);
        awaitAgreement();
        // Create the actors before the first fault.
        site.say("GO");
        hold(Duration.ofSeconds(1));
        awaitQuiet();
        history.settle();
    }

    @Override
    public Faults.Outcome perform(Step step) {
        history.begin();
        site.say("GO");
        step.begin(site);
        hold(step.hold());
        step.end(site);
        long ended = System.nanoTime();
        awaitAgreement();
        var healing = Duration.ofNanos(agreedAt - ended);
        awaitQuiet();
        awaitAccounts();
        history.settle();
        judge.check(step, history.tally());
        came += history.tally().came;
        asked += history.tally().asked();
        return new Faults.Outcome(step, healing, history.tally());
    }

    // ---- waiting

    private void hold(Duration duration) {
        long begin = System.nanoTime();
        while (System.nanoTime() - begin < duration.toNanos()) {
            listen();
        }
    }

    private void listen() {
        site.listen();
        LockSupport.parkNanos(LOOK_NANOS);
    }

    private void await(String what, BooleanSupplier condition) {
        if (!comes(PATIENCE, condition)) {
            throw new AssertionError("it is not so after " + PATIENCE + " that " + what);
        }
    }

    private boolean comes(Duration patience, BooleanSupplier condition) {
        long begin = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - begin > patience.toNanos()) {
                return false;
            }
            listen();
        }
        return true;
    }

    private void awaitAgreement() {
        var all = IntStream.range(0, nodes).mapToObj(this::address).sorted().toList();
        await("all nodes are ready and have all members", () -> agree(all));
        agreedAt = System.nanoTime();
        // The agreement must still hold once the gossip in flight has arrived.
        hold(pace.period().multipliedBy(2));
        await("all nodes still have all members", () -> agree(all));
    }

    private boolean agree(List<String> all) {
        return site.running().stream()
                .map(site::nameOf)
                .allMatch(each -> history.isReady(each) && history.members(each).equals(all));
    }

    private void awaitQuiet() {
        int now = ++round;
        site.say("HOLD " + now);
        await(
                "all nodes have answers from all actors",
                () -> site.running().stream().map(site::nameOf).allMatch(each -> history.isQuiet(each, now)));
    }

    /** Nodes log their dead letters with a short delay. */
    private void awaitAccounts() {
        var unused = comes(WRITING, history::isAccountedFor);
    }

    @Override
    public List<String> violations() {
        var all = new ArrayList<>(history.violations());
        all.addAll(judge.violations());
        return all;
    }

    @Override
    public String total() {
        return "%,d messages came, %,d asks ended".formatted(came, asked);
    }

    @Override
    public void close() {
        site.close();
    }
}
