package dev.casty.tests.guarantees.program;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Adds rounds of concurrent errands. Each has a fault, which hits transactions in all their phases. */
final class ErrandGenerator {
    private static final int ROUNDS = 5;
    private static final int ERRANDS = 5;
    private static final int MAX_AMOUNT = 8;

    /** Longer than a transaction takes on a slow disk. */
    private static final int MAX_LEAD_MILLIS = 100;

    private static final List<Errand> WEIGHTED = Stream.concat(
                    Stream.of(Errand.values()),
                    Stream.of(
                            Errand.TRANSFER,
                            Errand.TRANSFER_ONCE,
                            Errand.TRANSFER_ONCE,
                            Errand.REPEAT,
                            Errand.AUDIT,
                            Errand.RENAME))
            .toList();

    private static final List<Fault> FAULTS = List.of(
            Fault.CRASH,
            Fault.CRASH,
            Fault.RESTART,
            Fault.FULL_DISK,
            Fault.PAUSE,
            Fault.PARTITION,
            Fault.DATABASE_CUT,
            Fault.LATE_COMMITS,
            Fault.LATE_COMMITS,
            Fault.SLOW_DISK);

    private ErrandGenerator() {}

    static Program addTo(Program program, Set<Fault> permitted) {
        var choices = new Choices(program.seed(), Feature.BANK);
        var faults = FAULTS.stream()
                .filter(each -> permitted.contains(each) && each.appliesTo(program.storage()))
                .toList();
        var changed = program;
        for (int left = program.storage().hasTransactions() ? ROUNDS : 0; left > 0; left--) {
            changed = choices.insert(changed, round(choices, faults));
        }
        return changed;
    }

    /** The second half of the errands runs during the fault. */
    private static List<Action> round(Choices choices, List<Fault> faults) {
        var actions = new ArrayList<Action>();
        if (faults.contains(Fault.SLOW_DISK) && !choices.oneIn(4)) {
            // Otherwise a commit takes no time, and no fault can interrupt it.
            actions.add(new Action.Inject(Fault.SLOW_DISK, choices.node(), 4 * MAX_LEAD_MILLIS));
        }
        Stream.generate(() -> errand(choices)).limit(ERRANDS).forEach(actions::add);
        actions.add(new Action.Wait(choices.between(0, MAX_LEAD_MILLIS)));
        if (!faults.isEmpty()) {
            int millis = choices.between(1, choices.oneIn(2) ? 500 : 8_000);
            actions.add(new Action.Inject(choices.oneOf(faults), choices.node(), millis));
            actions.add(new Action.Wait(choices.between(0, millis)));
        }
        Stream.generate(() -> errand(choices)).limit(ERRANDS).forEach(actions::add);
        return actions;
    }

    private static Action errand(Choices choices) {
        return new Action.Bank(
                choices.node(),
                choices.oneOf(WEIGHTED),
                choices.shuffled(Program.ACCOUNTS),
                choices.between(1, MAX_AMOUNT));
    }
}
