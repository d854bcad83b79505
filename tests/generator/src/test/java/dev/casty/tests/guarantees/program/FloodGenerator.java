package dev.casty.tests.guarantees.program;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Generates a program of floods, each of which overloads one actor or the journal, and is hit by a fault halfway through. */
final class FloodGenerator {
    /** So many that most requests activate a stall. With the first number, later ones reuse them. */
    private static final List<Integer> MANY_STALLS = List.of(150, 1_000);

    private static final List<Fault> FAULTS = List.of(
            Fault.CRASH,
            Fault.CRASH,
            Fault.RESTART,
            Fault.CLOCK_JUMP,
            Fault.CLOCK_JUMP,
            Fault.PAUSE,
            Fault.PARTITION,
            Fault.LATE_COMMITS);

    private final Storage storage;
    private final long seed;
    private final Choices choices;
    private final List<Fault> faults;
    private final List<Action> actions = new ArrayList<>();

    FloodGenerator(Storage storage, long seed, Set<Fault> permitted) {
        this.storage = storage;
        this.seed = seed;
        choices = new Choices(seed, Feature.OVERLOAD);
        faults = FAULTS.stream()
                .filter(each -> permitted.contains(each) && each.appliesTo(storage))
                .toList();
    }

    Program program() {
        actions.add(new Action.Wait(storage.isCluster() ? (int) Program.REBALANCING_MILLIS : 0));
        for (int left = choices.between(2, 3); left > 0; left--) {
            if (choices.oneIn(3)) {
                actions.add(new Action.Deploy(Release.FIRST, storage.isOneProcess(), choices.oneIn(2)));
            }
            addFlood();
            actions.add(new Action.Wait(choices.between(0, 4_000)));
        }
        return new Program(storage, RetryLimit.NONE, seed, false, List.of(), List.copyOf(actions));
    }

    private void addFlood() {
        var way = choices.oneOf(List.of(Way.ASK, Way.ONCE, Way.ONCE, Way.CALL));
        boolean isOfActivations = way != Way.CALL && !choices.oneIn(3);
        var half = isOfActivations
                ? activations(way)
                : new Action.Flood(way, 40, choices.between(8, 16), 1, 40, choices.between(150, 600));
        if (isOfActivations) {
            actions.add(new Action.Inject(Fault.SLOW_DISK, choices.node(), 2_000));
        }
        actions.add(half);
        if (!faults.isEmpty() && !choices.oneIn(3)) {
            actions.add(new Action.Inject(choices.oneOf(faults), choices.node(), choices.between(1, 3_000)));
        }
        actions.add(half);
    }

    /** Loads are only limited if a flood outlasts its timeout. A slow shared journal still manages more than a slow disk. */
    private Action.Flood activations(Way way) {
        int stalls = choices.oneOf(MANY_STALLS);
        return storage == Storage.SHARED
                ? new Action.Flood(way, 200, choices.between(1, 2), stalls, 0, choices.between(150, 300))
                : new Action.Flood(way, 100, choices.between(5, 12), stalls, 0, choices.between(200, 600));
    }
}
