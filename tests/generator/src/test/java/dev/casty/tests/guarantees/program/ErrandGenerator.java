package dev.casty.tests.guarantees.program;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Adds rounds of concurrent errands. Each repeats one of the program's faults, which hits transactions in all their phases. */
final class ErrandGenerator {
    private static final int ROUNDS = 5;
    private static final int ERRANDS = 5;
    private static final int MAX_AMOUNT = 8;

    /** Longer than a transaction takes. */
    private static final int MAX_LEAD_MILLIS = 25;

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

    private ErrandGenerator() {}

    static Program addTo(Program program) {
        var choices = new Choices(program.seed(), Feature.BANK);
        var faults = program.actions().stream()
                .flatMap(each -> each instanceof Action.Inject inject ? Stream.of(inject.fault()) : Stream.empty())
                .filter(each -> each != Fault.EXTERNAL_OUTAGE && each != Fault.CLOCK_JUMP)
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
