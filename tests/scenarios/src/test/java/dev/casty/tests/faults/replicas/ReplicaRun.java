package dev.casty.tests.faults.replicas;

import dev.casty.testkit.history.Linearizability;
import dev.casty.testkit.history.Report;
import dev.casty.tests.faults.Faults;
import dev.casty.tests.faults.Pace;
import dev.casty.tests.faults.lab.Fault;
import dev.casty.tests.faults.lab.Lab;
import dev.casty.tests.faults.lab.Site;
import dev.casty.tests.faults.lab.Step;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Injects a series of faults into a cluster of real processes with replicated actors under load. After each fault, all
 * processes read all books, and the history must be linearizable.
 */
final class ReplicaRun implements Faults.Cluster {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final long POLL_NANOS = 5_000_000;
    /** The number of books from each round that all later rounds read again. */
    private static final int KEPT = 2;

    private final Lab lab;
    private final Path folder;
    private final int nodes;
    private final Pace pace;
    private final Duration work;
    private final Site site;
    private final ClientHistory answers = new ClientHistory();
    private final TreeSet<String> kept = new TreeSet<>();
    private final List<String> violations = new ArrayList<>();
    private String classPath = System.getProperty("java.class.path");
    private IntFunction<String> journals;
    private boolean hasRelay;
    private int round;
    private long answered;

    /** Creates a run without starting any process. The directory holds both logs and journals. */
    ReplicaRun(Lab lab, Path folder, int nodes, Pace pace) {
        this(lab, folder, nodes, pace, Duration.ZERO);
    }

    /** Creates a run in which one client of each process keeps calling a handler that takes the given time. */
    ReplicaRun(Lab lab, Path folder, int nodes, Pace pace, Duration work) {
        this.work = work;
        this.lab = lab;
        this.folder = folder;
        this.nodes = nodes;
        this.pace = pace;
        journals = number -> folder.resolve("journal-" + number).toString();
        site = new Site(lab, folder, new Program(), answers);
    }

    /** The command line of a {@link ReplicaNode}. */
    private final class Program implements Site.Program {
        @Override
        public Class<?> main() {
            return ReplicaNode.class;
        }

        @Override
        public String classPath() {
            return classPath;
        }

        @Override
        public List<String> arguments(String process, int number) {
            var journal = journals.apply(number);
            var arguments = new ArrayList<>(List.of(process, "" + number, pace.name(), journal, work.toString()));
            IntStream.range(0, nodes).forEach(each -> arguments.add(hasRelay ? hostName(each) : lab.host(each)));
            return arguments;
        }

        @Override
        public List<String> options(int number) {
            return hasRelay ? List.of("-Djdk.net.hosts.file=" + hostsFile(number)) : List.of();
        }
    }

    /** Sets the version for processes that start from now on. */
    ReplicaRun version(String newClassPath) {
        classPath = newClassPath;
        return this;
    }

    /** Lets the processes share a database instead of keeping replicas. */
    ReplicaRun database(String url) {
        journals = number -> url;
        return this;
    }

    /**
     * Keeps the first and the last process from connecting, so that the others must relay their messages. Neither can
     * resolve the name of the other, which needs no privileges, unlike a fault of the network.
     */
    ReplicaRun relayed() {
        hasRelay = true;
        for (int node = 0; node < nodes; node++) {
            var lines = new ArrayList<>(List.of("127.0.0.1 localhost"));
            for (int other = 0; other < nodes; other++) {
                if (Math.abs(node - other) < nodes - 1) {
                    lines.add(lab.host(other) + " " + hostName(other));
                }
            }
            try {
                Files.write(hostsFile(node), lines);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return this;
    }

    private static String hostName(int number) {
        return "node-" + number + ".test";
    }

    private Path hostsFile(int number) {
        return folder.resolve("hosts-" + number);
    }

    @Override
    public void start() {
        long begin = System.nanoTime();
        IntStream.range(0, nodes).forEach(site::start);
        awaitService(begin);
        // Don't attribute the wait for the founders to meet to the first fault.
        System.out.println("started: " + checkRound());
    }

    /** Halfway through every other network fault, also kills a process, which must rejoin while the fault lasts. */
    @Override
    public Faults.Outcome perform(Step step) {
        step.begin(site);
        if (step.kind().isNetworkFault() && round % 2 == 0) {
            hold(step.hold().dividedBy(2));
            restart(round % nodes);
            hold(step.hold().dividedBy(2));
        } else {
            hold(step.hold());
        }
        step.end(site);
        long ended = System.nanoTime();
        awaitService(ended);
        var healing = Duration.ofNanos(System.nanoTime() - ended);
        return new Faults.Outcome(step, healing, checkRound());
    }

    private void restart(int node) {
        var kill = new Fault.Kill(node);
        kill.begin(site);
        kill.end(site);
    }

    /**
     * Performs a rolling restart: stops each process gracefully and starts a replacement with the same journal.
     *
     * @param between how long the clients run before each stop
     */
    RoundResult rollingRestart(Duration between) {
        for (int node = 0; node < nodes; node++) {
            hold(between);
            var name = site.nameOf(node);
            site.stop(node);
            if (!answers.hasLeft(name)) {
                violations.add(name + " did not end by itself");
            }
            site.start(node);
            awaitAll("are ready", answers::isReady);
        }
        awaitService(System.nanoTime());
        var tally = checkRound();
        if (tally.service().outcomes().containsKey(Client.GAVE_UP)) {
            violations.add("clients have asked again in vain while nodes were restarted: " + tally);
        }
        if (tally.service().outcomes().containsKey(ClientHistory.WORK_LOST)) {
            violations.add("a handler did not end before its node did: " + tally);
        }
        return tally;
    }

    /** Kills all processes under load and starts replacements with the same journals. */
    RoundResult killAll() {
        hold(Duration.ofSeconds(2));
        var kills = IntStream.range(0, nodes).mapToObj(Fault.Kill::new).toList();
        kills.forEach(each -> each.begin(site));
        kills.forEach(each -> each.end(site));
        awaitService(System.nanoTime());
        return checkRound();
    }

    /** The result of a round. */
    record RoundResult(ClientHistory.Availability service, Report report) {
        @Override
        public String toString() {
            return service + "; " + report;
        }
    }

    /** Pauses the clients, has all processes read all books, and checks the history. */
    private RoundResult checkRound() {
        int now = ++round;
        var books = answers.books();
        site.sendCommand("HOLD " + now + " " + String.join(" ", books));
        awaitAll("have read all books", each -> answers.isQuiet(each, now));
        var report = Linearizability.check(answers.operations(books), new GuestbookModel());
        if (!report.isExplained()) {
            violations.add("round " + now + ": " + report);
        }
        forgetAllBut(report.isExplained() ? KEPT : 0, books);
        var tally = new RoundResult(answers.takeAvailability(), report);
        answered += tally.service().answered();
        site.sendCommand("GO");
        return tally;
    }

    /** Only books that are out of use are discarded. */
    private void forgetAllBut(int more, TreeSet<String> books) {
        books.removeAll(kept);
        books.removeIf(each -> !Client.isOutOfUse(each));
        books.stream().limit(more).forEach(kept::add);
        books.removeAll(kept);
        answers.forget(books);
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
        long begin = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - begin > TIMEOUT.toNanos()) {
                throw new AssertionError("it is not so after " + TIMEOUT + " that " + what);
            }
            listen();
        }
    }

    private void awaitAll(String what, Predicate<String> condition) {
        await(
                "all processes " + what,
                () -> site.running().stream().map(site::nameOf).allMatch(condition));
    }

    private void awaitService(long since) {
        awaitAll("are answered what they ask", each -> answers.isServed(each, since));
    }

    @Override
    public List<String> violations() {
        var all = new ArrayList<>(answers.violations());
        all.addAll(violations);
        return all;
    }

    @Override
    public String total() {
        return "%,d answers explained".formatted(answered);
    }

    @Override
    public void close() {
        site.close();
    }
}
