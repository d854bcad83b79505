package dev.casty.tests.workflows;

import dev.casty.tests.workflows.Run.Decision;
import dev.casty.tests.workflows.Script.Action;
import dev.casty.tests.workflows.Script.Event;
import dev.casty.tests.workflows.Script.Fault;
import dev.casty.tests.workflows.Script.Topology;
import dev.casty.tests.workflows.Script.Wave;
import dev.casty.tests.workflows.StepShape.Trait;
import dev.casty.tests.workflows.StepShape.Work;
import dev.casty.tests.workflows.Trouble.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Derives the simulations of a saga class from its seed. They have 100 runs together. */
final class ScriptGenerator {
    private static final int SIMULATIONS = 5;
    private static final int RUNS = 20;
    private static final long MAX_DELAY_MILLIS = 60_000;
    private static final List<Long> TROUBLE_MILLIS = List.of(1L, 1_000L, 4_000L, 10_000L, 90_000L);
    private static final List<Fault> FAULTS = List.of(
            Fault.CRASH,
            Fault.CRASH,
            Fault.CRASH,
            Fault.RESTART,
            Fault.OUTAGE,
            Fault.OUTAGE,
            Fault.STORAGE_FAILURE,
            Fault.SLOW_DISK,
            Fault.PARTITION);

    /** Only every other class has a simulation of a cluster, which takes as long as twenty of a single node. */
    private static final List<Topology> LAST_TOPOLOGIES =
            List.of(Topology.SINGLE_NODE, Topology.SHARED_JOURNAL, Topology.SINGLE_NODE, Topology.REPLICAS);

    private final SagaShape saga;
    private final long seed;
    private final Dice dice;
    private final List<Event> events = new ArrayList<>();

    private ScriptGenerator(SagaShape saga, long seed) {
        this.saga = saga;
        this.seed = seed;
        dice = new Dice(~seed);
    }

    static List<Script> generate(SagaShape saga) {
        var last = LAST_TOPOLOGIES.get(Math.floorMod(saga.seed(), LAST_TOPOLOGIES.size()));
        return IntStream.range(0, SIMULATIONS)
                .mapToObj(i -> new ScriptGenerator(saga, saga.seed() * SIMULATIONS + i)
                        .script(i == SIMULATIONS - 1 ? last : Topology.SINGLE_NODE))
                .toList();
    }

    private Script script(Topology topology) {
        var waves = dice.oneIn(4)
                ? List.of(wave("first", RUNS / 2, dice.oneIn(2)), wave("second", RUNS / 2, false))
                : List.of(wave("run", RUNS, dice.oneIn(2)));
        return new Script(seed, topology, dice.oneOf(List.of(2, 10, 40)), waves);
    }

    private Wave wave(String prefix, int size, boolean deploys) {
        events.clear();
        // Each fault follows the start of some run closely enough to interrupt it.
        var starts = IntStream.range(0, size)
                .mapToObj(_ -> 1_000 + dice.millisUpTo(dice.oneIn(4) ? MAX_DELAY_MILLIS : 300))
                .toList();
        var runs = IntStream.range(0, size)
                .mapToObj(i -> run(prefix + i, "key" + i, starts.get(i)))
                .toList();
        for (int i = dice.between(0, 5); i > 0; i--) {
            long at = dice.oneOf(starts) + dice.millisUpTo(dice.oneIn(2) ? MAX_DELAY_MILLIS : 500);
            add(at, new Script.Inject(dice.oneOf(FAULTS), dice.between(0, 2)));
            add(at + dice.between(100, 30_000), new Script.Inject(Fault.NONE, 0));
        }
        if (deploys) {
            add(dice.oneOf(starts) + dice.millisUpTo(10_000), new Script.Deploy(dice.oneIn(2)));
        }
        events.sort(Comparator.comparingLong(Event::millis));
        return new Wave(runs, List.copyOf(events), dice.oneIn(3));
    }

    private Run run(String id, String key, long start) {
        add(start, new Script.Start(id));
        saga.awaits().forEach(each -> addSignal(id, each.number(), start));
        while (dice.oneIn(4)) {
            add(start + dice.millisUpTo(20_000), new Script.Cancellation(id, dice.oneIn(2)));
        }
        var troubles = new ArrayList<Trouble>();
        if (saga.callsOutsideSteps()) {
            add(start + dice.millisUpTo(5_000), new Script.Audit(id));
            if (dice.oneIn(2)) {
                troubles.add(trouble(Trouble.AUDIT, List.of(Kind.FAILS, Kind.REFUSES)));
            } else if (dice.oneIn(2)) {
                troubles.add(trouble(Trouble.OPENING, List.of(Kind.FAILS)));
            }
        }
        for (int i = dice.between(0, 3); i > 0; i--) {
            addTroubles(dice.oneOf(saga.steps()), troubles);
        }
        var skipped = saga.steps().stream()
                .filter(each -> each.has(Trait.CONDITIONAL) && dice.oneIn(3))
                .map(StepShape::number)
                .toList();
        var decision = dice.oneIn(3) ? dice.oneOf(List.of(Decision.SKIP, Decision.UNDO)) : Decision.RETRY;
        return new Run(id, key, skipped, List.copyOf(troubles), decision);
    }

    private void addSignal(String run, int step, long start) {
        long at = dice.oneIn(5) ? start - dice.millisUpTo(1_000) : start + dice.millisUpTo(MAX_DELAY_MILLIS);
        if (dice.oneIn(4)) {
            add(at, new Script.DeliveredSignal(run, step));
        } else if (!dice.oneIn(10)) {
            add(at, new Script.Signal(run, step, !dice.oneIn(10)));
        }
    }

    private void addTroubles(StepShape step, List<Trouble> troubles) {
        if (saga.hasFailingHandlers() && step.has(Trait.CONDITIONAL) && dice.oneIn(2)) {
            troubles.add(trouble(Trouble.conditionOf(step), List.of(Kind.FAILS)));
        } else if (step.legs().isEmpty() || dice.oneIn(5)) {
            troubles.add(trouble(step.name(), List.of(Kind.FAILS)));
        } else {
            var leg = dice.oneOf(step.legs());
            troubles.add(trouble(leg, kinds(step, leg)));
        }
        var earlier = saga.steps().get(dice.between(0, step.number()));
        if (earlier.has(Trait.UNDOABLE) && dice.oneIn(3)) {
            var leg = dice.oneOf(earlier.legs());
            troubles.add(
                    dice.oneIn(4)
                            ? trouble(Troubles.undoOf(earlier.name()), List.of(Kind.FAILS))
                            : trouble(Troubles.undoOf(leg), undoKinds(earlier, leg)));
        }
    }

    private static List<Kind> kinds(StepShape step, String leg) {
        if (!leg.endsWith(StepShape.BOOKING)) {
            // The sender of a delivery doesn't learn of a refusal.
            return step.work().callsAccounts() ? List.of(Kind.FAILS, Kind.REFUSES) : List.of(Kind.FAILS);
        }
        // A refusal is trusted if it is the result of a call, or if the step's point of no return isn't declared.
        return step.work() != Work.GATEWAY && (step.has(Trait.UNDOABLE) || step.has(Trait.DECLARED_POINT))
                ? List.of(Kind.values())
                : List.of(Kind.FAILS, Kind.LOSES_RESPONSES, Kind.REFUSES);
    }

    private static List<Kind> undoKinds(StepShape step, String leg) {
        if (leg.endsWith(StepShape.BOOKING)) {
            return List.of(Kind.FAILS, Kind.LOSES_RESPONSES);
        }
        return step.has(Trait.UNDONE_BY_DELIVERY) ? List.of(Kind.FAILS) : List.of(Kind.FAILS, Kind.FAILS, Kind.REFUSES);
    }

    private Trouble trouble(String target, List<Kind> kinds) {
        return new Trouble(target, dice.oneOf(kinds), dice.oneOf(TROUBLE_MILLIS));
    }

    private void add(long millis, Action action) {
        events.add(new Event(millis, action));
    }
}
