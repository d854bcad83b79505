package dev.casty.tests.guarantees.program;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Adds events and their readers to a program. It has its own random numbers, so the rest of the program is unchanged. */
final class EventGenerator {
    private final SplittableRandom random;

    private EventGenerator(long seed) {
        random = new SplittableRandom(seed);
    }

    static Program addTo(Program program) {
        return program.withActions(new EventGenerator(program.seed()).actions(program));
    }

    private List<Action> actions(Program program) {
        var actions = new ArrayList<Action>();
        for (var action : program.actions()) {
            switch (action) {
                case Action.Ask(int node, var actor, var commands) -> {
                    actions.add(new Action.Ask(node, actor, withEvents(commands)));
                    sometimesFollow(actor, actions);
                }
                case Action.AskOnce(int node, var actor, var commands) -> {
                    actions.add(new Action.AskOnce(node, actor, withEvents(commands)));
                    sometimesFollow(actor, actions);
                }
                default -> actions.add(action);
            }
        }
        return List.copyOf(actions);
    }

    private void sometimesFollow(String actor, List<Action> actions) {
        if (random.nextBoolean()) {
            actions.add(new Action.Follow(random.nextInt(3), actor));
        }
    }

    /** Ticks emit nothing, so that no reader can fall behind. */
    private List<Command> withEvents(List<Command> body) {
        var commands = new ArrayList<Command>();
        for (var command : body) {
            boolean isPlain = command instanceof Command.Remind remind && remind.repeats()
                    || command instanceof Command.Call call && !call.style().hasReply();
            commands.add(
                    command instanceof Command.WithBody outer && !isPlain
                            ? outer.with(withEvents(outer.body()))
                            : command);
        }
        for (int left = random.nextInt(3); left > 0; left--) {
            commands.add(random.nextInt(commands.size() + 1), new Command.Emit());
        }
        return List.copyOf(commands);
    }
}
