package dev.casty.tests.guarantees.program;

import java.util.List;

/** Turns some of a program's deliveries into events for followers, and adds followers that stash or fail. */
final class FollowerGenerator {
    /** Stands in for the receivers that are not keyed, and therefore can't be followers. */
    static final String FOLLOWER = Program.keyed(3);

    /** From a moment to longer than it takes to close an idle channel, and to report an effect as stuck. */
    private static final List<Integer> PAUSES_MILLIS = List.of(0, 50, 1_000, 1_000, 13_000, 13_000, 13_000, 65_000);

    private final Choices choices;

    FollowerGenerator(long seed) {
        choices = new Choices(seed, Feature.FOLLOWERS);
    }

    Program addTo(Program program) {
        var emitter = choices.oneOf(program.names());
        var follower = followerFor(choices.oneOf(program.names()));
        return choices.insert(
                program.rewrite(this::sometimesEmit),
                choices.oneIn(2) ? stashing(emitter, follower) : failing(emitter, follower));
    }

    private Command.WithBody sometimesEmit(Command.WithBody command) {
        return switch (command) {
            case Command.Deliver deliver
            when choices.oneIn(2) -> event(followerFor(deliver.receiver()), Command.succeedingAtLast(deliver.body()));
            case Command.Call call when call.body().isEmpty() && choices.oneIn(2) -> export(call.failures());
            default -> command;
        };
    }

    /** The second event is emitted while the unstashed one may still be failing. */
    private List<Action> stashing(String emitter, String follower) {
        var stashed = List.of(new Command.Stash(), new Command.Change(), failure());
        return List.of(
                choices.ask(emitter, event(follower, stashed)),
                new Action.Wait(choices.oneOf(PAUSES_MILLIS)),
                choices.ask(follower, new Command.Unstash()),
                new Action.Wait(choices.between(0, 300)),
                choices.ask(emitter, event(follower, List.of(new Command.Change()))));
    }

    private List<Action> failing(String emitter, String follower) {
        return List.of(
                choices.ask(
                        emitter,
                        event(follower, List.of(new Command.Change(), failure())),
                        export(choices.between(0, 6))),
                new Action.Wait(choices.between(0, 2_000)),
                choices.ask(emitter, event(follower, List.of(new Command.Change())), export(0)));
    }

    private Command failure() {
        return new Command.Throw(choices.between(1, 6));
    }

    private static String followerFor(String receiver) {
        return receiver.endsWith(Program.KEYED) ? receiver : FOLLOWER;
    }

    private static Command.Deliver event(String follower, List<Command> body) {
        return new Command.Deliver(follower, Command.Terms.EVENT, body);
    }

    private static Command.Call export(int failures) {
        return new Command.Call(Command.Style.EVENT, failures, List.of());
    }
}
