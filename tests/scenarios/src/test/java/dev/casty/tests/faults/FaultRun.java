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
 * Injects a series of faults into a cluster of real processes under load. After each fault, {@link MessageStream} checks the
 * messages, {@link History} the asks and {@link MembershipChecker} the membership events.
 */
final class FaultRun implements Faults.Cluster {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    /** How long dead letters may take to appear in the logs. */
    private static final Duration DEAD_LETTER_DELAY = Duration.ofSeconds(10);

    private static final long POLL_NANOS = 5_000_000;

    private final Lab lab;
    private final int nodes;
    private final Pace pace;
    private final Site site;
    private final MembershipChecker checker;
    private final History history = new History();
    private int round;
    private long agreedAt;
    private long received;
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
        checker = new MembershipChecker(nodes, pace, site::nameOf, this::address);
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
        site.sendCommand("GO");
        hold(Duration.ofSeconds(1));
        awaitQuiet();
        history.settle();
    }

    @Override
    public Faults.Outcome perform(Step step) {
        history.begin();
        site.sendCommand("GO");
        step.begin(site);
        hold(step.hold());
        step.end(site);
        long ended = System.nanoTime();
        awaitAgreement();
        var healing = Duration.ofNanos(agreedAt - ended);
        awaitQuiet();
        awaitAccounts();
        history.settle();
        checker.check(step, history.tally());
        received += history.tally().received;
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
        LockSupport.parkNanos(POLL_NANOS);
    }

    private void await(String what, BooleanSupplier condition) {
        if (!becomesTrue(TIMEOUT, condition)) {
            throw new AssertionError("it is not so after " + TIMEOUT + " that " + what);
        }
    }

    private boolean becomesTrue(Duration timeout, BooleanSupplier condition) {
        long begin = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - begin > timeout.toNanos()) {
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
        site.sendCommand("HOLD " + now);
        await(
                "all nodes have answers from all actors",
                () -> site.running().stream().map(site::nameOf).allMatch(each -> history.isQuiet(each, now)));
    }

    /** Nodes log their dead letters with a short delay. */
    private void awaitAccounts() {
        var _ = becomesTrue(DEAD_LETTER_DELAY, history::isAccountedFor);
    }

    @Override
    public List<String> violations() {
        var all = new ArrayList<>(history.violations());
        all.addAll(checker.violations());
        return all;
    }

    @Override
    public String total() {
        return "%,d messages came, %,d asks ended".formatted(received, asked);
    }

    @Override
    public void close() {
        site.close();
    }
}
