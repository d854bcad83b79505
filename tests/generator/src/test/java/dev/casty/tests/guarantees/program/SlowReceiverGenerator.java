package dev.casty.tests.guarantees.program;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Adds a sender that first delivers to a slow receiver, and then to one that nothing else delays. */
final class SlowReceiverGenerator {
    private static final String SENDER = Program.keyed(4);
    private static final String SLOW = Program.keyed(5);
    private static final String PROMPT = Program.keyed(6);

    private final Choices choices;
    private final List<Feature> features;

    SlowReceiverGenerator(long seed, List<Feature> features) {
        choices = new Choices(seed, Feature.SLOW_RECEIVERS);
        this.features = features;
    }

    Program addTo(Program program) {
        boolean usesOutbox = features.contains(Feature.OUTBOX) && choices.oneIn(4);
        var backlog = new ArrayList<>(List.of(slowMessage(usesOutbox)));
        for (int left = choices.between(0, 4); left > 0; left--) {
            backlog.add(change(SLOW));
        }
        backlog.add(change(PROMPT));
        var sender = choices.oneIn(3) ? choices.oneOf(program.names()) : SENDER;
        Function<List<Command.Deliver>, Action> send = messages -> usesOutbox
                ? new Action.Enqueue(choices.node(), List.copyOf(messages), 0, true)
                : new Action.Ask(choices.node(), sender, List.copyOf(messages));
        return choices.insert(
                program,
                List.of(
                        send.apply(backlog),
                        new Action.Wait(choices.between(0, 3_000)),
                        send.apply(List.of(change(SLOW), change(PROMPT)))));
    }

    /** The simulated outbox table has pauses of its own, so only a much longer delay can be blamed on the receiver. */
    private Command.Deliver slowMessage(boolean usesOutbox) {
        if (!usesOutbox && features.contains(Feature.FOLLOWERS) && choices.oneIn(2)) {
            return new Command.Deliver(
                    SLOW, Command.Terms.EVENT, List.of(new Command.Throw(choices.oneOf(List.of(6, 6, 9)))));
        }
        return new Command.Deliver(SLOW, List.of(new Command.Block(usesOutbox || choices.oneIn(6) ? 75_000 : 15_000)));
    }

    private static Command.Deliver change(String receiver) {
        return new Command.Deliver(receiver, List.of(new Command.Change()));
    }
}
