package dev.casty.tests.guarantees.program;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Adds repairs to a program. It has its own random numbers, so the rest of the program is unchanged. */
final class RepairGenerator {
    private final SplittableRandom random;
    private final List<String> names;

    RepairGenerator(long seed, List<String> names) {
        random = new SplittableRandom(seed).split().split().split();
        this.names = names;
    }

    Program addTo(Program program) {
        var actions = new ArrayList<>(program.actions());
        for (int left = random.nextInt(1, 5); left > 0; left--) {
            var remedy = oneOf(List.of(Remedy.values()));
            var actor = oneOf(names);
            int at = random.nextInt(actions.size() + 1);
            if (random.nextInt(4) != 0) {
                actions.add(at++, new Action.Ask(random.nextInt(3), actor, List.of(targetOf(remedy))));
                actions.add(at++, new Action.Wait(oneOf(List.of(50, 1_000, 5_000))));
            } else if (random.nextBoolean()) {
                actor += "/" + Program.CHILD;
            }
            // Two operators may have the same idea.
            for (int copies = random.nextInt(1, 3); copies > 0; copies--) {
                actions.add(
                        random.nextInt(at, Math.min(at + 3, actions.size()) + 1),
                        new Action.Repair(random.nextInt(3), actor, remedy));
            }
        }
        return program.withActions(List.copyOf(actions));
    }

    /** Returns an effect for a remedy, because few programs happen to have one. Three failures make a dead letter. */
    private Command targetOf(Remedy remedy) {
        if (remedy == Remedy.FIRE || remedy == Remedy.CANCEL) {
            return new Command.Remind(
                    "repaired", random.nextInt(4_000, 12_000), random.nextBoolean(), List.of(new Command.Change()));
        }
        var body = List.<Command>of(new Command.Change(), new Command.Throw(random.nextInt(3, 5)));
        return random.nextInt(3) == 0
                ? new Command.Call(Command.Style.BLOCKING, oneOf(List.of(0, 5)), body)
                : new Command.Deliver(oneOf(names), body);
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
