package dev.casty.tests.guarantees.program;

import java.util.List;
import java.util.SplittableRandom;

/**
 * Turns some of a program's deliveries into calls, and some of its requests into {@code once} requests.
 */
final class CallGenerator {
    /** From shorter than a commit to longer than a failover. */
    private static final List<Integer> TIMEOUTS_MILLIS = List.of(1, 20, 400, 3_000, 20_000, 20_000);

    private final SplittableRandom random;
    private final boolean calls;
    private final boolean repeats;

    CallGenerator(long seed, List<Feature> features) {
        random = new SplittableRandom(~seed);
        calls = features.contains(Feature.INVOKE);
        repeats = features.contains(Feature.ONCE);
    }

    List<Action> rewrite(List<Action> actions) {
        return actions.stream()
                .map(each -> each instanceof Action.Ask ask ? rewrite(ask) : each)
                .toList();
    }

    private Action rewrite(Action.Ask ask) {
        var commands = rewriteBody(ask.commands());
        return repeats && random.nextBoolean()
                ? new Action.AskOnce(ask.node(), ask.actor(), commands)
                : new Action.Ask(ask.node(), ask.actor(), commands);
    }

    private List<Command> rewriteBody(List<Command> body) {
        return body.stream().map(this::rewrite).toList();
    }

    private Command rewrite(Command command) {
        if (calls && command instanceof Command.Deliver deliver && random.nextBoolean()) {
            int millis = TIMEOUTS_MILLIS.get(random.nextInt(TIMEOUTS_MILLIS.size()));
            return new Command.Invoke(deliver.receiver(), millis, random.nextInt(4) == 0, rewriteBody(deliver.body()));
        }
        return command instanceof Command.WithBody outer ? outer.with(rewriteBody(outer.body())) : command;
    }
}
