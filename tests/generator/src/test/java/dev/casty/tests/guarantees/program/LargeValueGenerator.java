package dev.casty.tests.guarantees.program;

import java.util.List;
import java.util.stream.Stream;

/** Enlarges some of a program's messages, as far as the documented limits allow. */
final class LargeValueGenerator {
    private static final List<Integer> KILOBYTES = List.of(5, 40, 60, 60, 200, 700);

    /** An event may take 64 KiB. */
    private static final int MAX_EVENT_KILOBYTES = 60;

    /**
     * An actor keeps 1 MiB of events for its readers. It may also store each value three times, as a call, a reply and
     * a field, and a replicated state must stay below 4 MiB.
     */
    private static final int TOTAL_KILOBYTES = 950;

    private final Choices choices;
    private int kilobytesLeft = TOTAL_KILOBYTES;

    LargeValueGenerator(long seed) {
        choices = new Choices(seed, Feature.LARGE_VALUES);
    }

    Program addTo(Program program) {
        var enlarged = program.rewrite(this::sometimesEnlarge);
        return enlarged.withActions(
                enlarged.actions().stream().map(this::sometimesEnlarge).toList());
    }

    private Action sometimesEnlarge(Action action) {
        return switch (action) {
            case Action.Ask(int node, var actor, var commands) ->
                new Action.Ask(node, actor, sometimesEnlarge(commands, TOTAL_KILOBYTES));
            case Action.AskOnce(int node, var actor, var commands) ->
                new Action.AskOnce(node, actor, sometimesEnlarge(commands, TOTAL_KILOBYTES));
            case Action.Enqueue(int node, var messages, int millis, boolean commits) ->
                new Action.Enqueue(
                        node,
                        messages.stream()
                                .map(each -> each.with(sometimesEnlarge(each.body(), TOTAL_KILOBYTES)))
                                .toList(),
                        millis,
                        commits);
            default -> action;
        };
    }

    /** Calls of the external system and work in memory have no value, and a large tick would only be expensive. */
    private Command.WithBody sometimesEnlarge(Command.WithBody command) {
        if (command instanceof Command.Call
                || command instanceof Command.InMemory
                || command instanceof Command.Remind remind && remind.repeats()) {
            return command;
        }
        boolean isEvent = command instanceof Command.Deliver deliver && deliver.terms() == Command.Terms.EVENT;
        return command.with(sometimesEnlarge(command.body(), isEvent ? MAX_EVENT_KILOBYTES : TOTAL_KILOBYTES));
    }

    private List<Command> sometimesEnlarge(List<Command> body, int maxKilobytes) {
        int kilobytes = Math.min(choices.oneOf(KILOBYTES), maxKilobytes);
        if (kilobytes > kilobytesLeft || !choices.oneIn(4)) {
            return body;
        }
        kilobytesLeft -= kilobytes;
        return Stream.concat(Stream.of(new Command.Carry(kilobytes)), body.stream())
                .toList();
    }
}
