package dev.casty.tests.workflows;

import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import dev.casty.tests.workflows.Run.Decision;
import dev.casty.tests.workflows.Script.Fault;
import dev.casty.tests.workflows.Script.Inject;
import dev.casty.tests.workflows.Script.Wave;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Runs a script in a simulation.
 *
 * <p>After the events of a wave, all faults end except the refusals, and the system is left alone for some minutes. Each
 * saga is then judged. If it lacks a message or waits for an operator, it gets what it needs and is judged again.
 */
final class Runner {
    /** How long an ended saga is kept. It must outlast all rounds of its wave. */
    static final Duration RETENTION = Duration.ofHours(2);

    private static final Duration LAST_TROUBLES = Duration.ofSeconds(40);
    /** Also the time within which the health must report a waiting saga. */
    private static final Duration QUIET_PERIOD = Duration.ofMinutes(10);
    /** Shorter, because the heartbeats of an idle cluster take most of the checker's time. */
    private static final Duration QUIET_PERIOD_OF_CLUSTER = Duration.ofMinutes(4);

    private static final Duration ROUND = Duration.ofMinutes(2);
    private static final int MAX_ROUNDS = 8;

    private final SagaShape saga;
    private final Script script;
    private final Deployment deployment;
    private final Application application;
    private final CompiledRelease secondRelease;
    private final Tally tally;

    /** The runs of the current wave that have no verdict yet, by id. */
    private final Map<String, History> open = new LinkedHashMap<>();

    private final Map<String, Map<String, Integer>> balances = new TreeMap<>();

    private final Set<String> keysInDoubt = new HashSet<>();

    private Runner(SagaShape saga, Script script, Deployment deployment, Build build, Tally tally) {
        this.saga = saga;
        this.script = script;
        this.deployment = deployment;
        this.tally = tally;
        application = new Application(saga, deployment, build.first());
        secondRelease = build.second();
    }

    /** Returns the balances of each run that has ended without an operator. */
    static Map<String, Map<String, Integer>> run(SagaShape saga, Script script, Build build, Tally tally) {
        var balances = new TreeMap<String, Map<String, Integer>>();
        Consumer<Deployment> play =
                deployment -> balances.putAll(new Runner(saga, script, deployment, build, tally).play());
        Consumer<ClusterSimulation> playInCluster = simulation -> play.accept(new Cluster(simulation, script));
        var thread = Thread.currentThread();
        var loader = thread.getContextClassLoader();
        thread.setContextClassLoader(build.first().loader());
        try {
            switch (script.topology()) {
                case SINGLE_NODE ->
                    Simulation.run(
                            script.seed(),
                            new MemoryJournal(),
                            simulation -> play.accept(new SingleNode(simulation, script)));
                case REPLICAS -> ClusterSimulation.run(script.seed(), Cluster.NODES, playInCluster);
                case SHARED_JOURNAL ->
                    ClusterSimulation.runWithSharedJournal(script.seed(), Cluster.NODES, playInCluster);
            }
        } catch (AssertionError e) {
            tally.add(Finding.ofSimulation(saga, script, e));
        } finally {
            thread.setContextClassLoader(loader);
        }
        return balances;
    }

    private Map<String, Map<String, Integer>> play() {
        int earlierFindings = tally.findings.size();
        // A saga with a violation may never release its key.
        for (int i = 0; i < script.waves().size() && tally.findings.size() == earlierFindings; i++) {
            if (i > 0) {
                deployment.advance(RETENTION.plus(QUIET_PERIOD));
            }
            var wave = script.waves().get(i);
            for (var run : wave.runs()) {
                var history = application.add(run);
                history.inheritsReport = keysInDoubt.contains(run.key());
                open.put(run.id(), history);
            }
            playEvents(wave);
            settle(wave);
        }
        return balances;
    }

    private void playEvents(Wave wave) {
        long previous = 0;
        var started = new ArrayList<History>();
        for (var event : wave.events()) {
            deployment.advance(Duration.ofMillis(event.millis() - previous));
            previous = event.millis();
            if (event.action() instanceof Script.Request request) {
                var history = Objects.requireNonNull(open.get(request.run()));
                application.send(request, history);
                if (request instanceof Script.Start) {
                    started.add(history);
                }
            } else {
                disturb(event.action());
                repeatStarts(started);
            }
        }
        deployment.advance(LAST_TROUBLES);
        repeatStarts(started);
    }

    private void disturb(Script.Action action) {
        open.values().forEach(each -> each.note(action.toString()));
        if (action instanceof Script.Deploy deploy) {
            application.deploy(secondRelease, deploy.isGraceful());
        } else {
            deployment.inject((Inject) action);
        }
    }

    private void repeatStarts(List<History> started) {
        started.stream().filter(each -> !each.isStarted).forEach(application::start);
    }

    private void settle(Wave wave) {
        open.values().forEach(History::endTransientTroubles);
        var quiet = script.topology() == Script.Topology.SINGLE_NODE ? QUIET_PERIOD : QUIET_PERIOD_OF_CLUSTER;
        for (int round = 1; !open.isEmpty(); round++) {
            var outcomes = outcomesAfter(quiet);
            boolean isLast = round == MAX_ROUNDS;
            outcomes.forEach((history, outcome) -> judge(history, outcome, isLast));
            outcomes.keySet().retainAll(open.values());
            outcomes.forEach(this::help);
            if (round == 1 && !open.isEmpty() && wave.crashesAfterDecisions()) {
                deployment.advance(Duration.ofMillis(script.diskMillis() * 3L));
                disturb(new Inject(Fault.CRASH, 0));
                disturb(new Inject(Fault.NONE, 0));
            }
            quiet = ROUND;
        }
    }

    /** Extends a short quiet period to the full one if the health has yet to report a waiting saga. */
    private Map<History, Outcome> outcomesAfter(Duration quiet) {
        deployment.advance(quiet);
        var outcomes = outcomes();
        if (quiet.compareTo(QUIET_PERIOD) < 0
                && outcomes.values().stream().anyMatch(each -> each.needsOperator() != each.isReported())) {
            deployment.advance(QUIET_PERIOD.minus(quiet));
            return outcomes();
        }
        return outcomes;
    }

    private Map<History, Outcome> outcomes() {
        var overview = application.overview();
        var outcomes = new LinkedHashMap<History, Outcome>();
        for (var each : List.copyOf(open.values())) {
            try {
                outcomes.put(each, outcome(each, overview));
            } catch (Violation violation) {
                reject(each, violation);
            }
        }
        return outcomes;
    }

    private void judge(History history, Outcome outcome, boolean isLastRound) {
        var oracle = new Oracle(saga, history, outcome);
        try {
            if (outcome.status().hasEnded()) {
                oracle.checkEnd();
                if (oracle.mayLeaveReport()) {
                    keysInDoubt.add(history.run.key());
                }
                tally.add(script, history, outcome);
                if (history.waits.isEmpty()) {
                    balances.put(history.run.id(), outcome.effects());
                }
                open.remove(history.run.id());
            } else if (isLastRound) {
                throw new Violation(Violation.Kind.STALLED, "the saga doesn't end despite the operator's help");
            } else if (outcome.needsOperator()) {
                history.waits.add(oracle.checkWait());
            } else {
                oracle.checkUnfinished();
            }
        } catch (Violation violation) {
            reject(history, violation);
        }
    }

    private void reject(History history, Violation violation) {
        tally.add(Finding.ofRun(saga, script, history, violation));
        open.remove(history.run.id());
    }

    private Outcome outcome(History history, Application.Overview overview) throws Violation {
        if (!history.isStarted) {
            throw new Violation(Violation.Kind.STALLED, "the saga doesn't accept its start");
        }
        try {
            var outcome = application.outcome(history.run, overview);
            history.note(outcome.toString());
            return outcome;
        } catch (RuntimeException e) {
            throw new Violation(Violation.Kind.EXCEPTION, "the outcome can't be read: " + e);
        }
    }

    private void help(History history, Outcome outcome) {
        var name = outcome.status().step();
        var step = saga.step(name);
        if (outcome.needsOperator()) {
            history.endRefusals();
            application.resolve(history, name, decide(history, step));
        }
        if (step.work() == StepShape.Work.AWAIT) {
            deployment.advance(Duration.ofMillis(500));
            application.send(new Script.Signal(history.run.id(), step.number(), true), history);
        }
    }

    private Decision decide(History history, StepShape step) {
        if (history.wasRefusedBy(Troubles.undoOf(step.name()))) {
            return Decision.RETRY;
        }
        boolean isFirstDecision = history.resolved.add(step.name());
        if (!isFirstDecision && history.run.decision() == Decision.RETRY && step.work() == StepShape.Work.GATEWAY) {
            // A saga refuses to repeat a call whose result is unknown, and advises this instead.
            application.bookByHand(history.run, step);
            return Decision.SKIP;
        }
        return history.run.decision();
    }
}
