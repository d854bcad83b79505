package dev.casty.tests.guarantees.program;

import java.util.List;

/** Adds an actor that ends with unstashed deliveries, which random commands rarely bring about. */
final class StashGenerator {
    private final Choices choices;

    StashGenerator(long seed) {
        choices = new Choices(seed, Feature.STASH);
    }

    /** The last delivery on the channel must not overtake the unstashed ones. */
    Program addTo(Program program) {
        var sender = choices.oneOf(program.names());
        var receiver = choices.oneOf(program.names());
        var stashed = new Command.Deliver(receiver, List.of(new Command.Stash(), new Command.Change()));
        var ending = choices.oneIn(4) ? new Command.Stop() : new Command.Delete();
        return choices.insert(
                program,
                List.of(
                        choices.ask(sender, stashed, stashed),
                        new Action.Wait(choices.between(50, 2_000)),
                        choices.ask(receiver, new Command.Unstash(), ending),
                        choices.ask(sender, new Command.Deliver(receiver, List.of(new Command.Change())))));
    }
}
