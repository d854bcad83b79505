package dev.casty.tests.guarantees.program;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/** Generates the nested commands of a request. */
final class CommandGenerator {
    private static final int MAX_DEPTH = 3;
    private static final int MAX_COMMANDS = 3;
    private static final int MAX_BURST = 8;
    private static final List<String> REMINDERS = List.of("first", "second");

    /** A repeating reminder gets only commands that leave no growing backlog, so that every program can settle. */
    private static final Set<Feature> IN_TICKS =
            EnumSet.of(Feature.CHANGE, Feature.SEND, Feature.THROW, Feature.BLOCK, Feature.CANCEL, Feature.DELETE);

    /** The kind of message whose handler runs the commands. */
    private enum Trigger {
        REQUEST,
        DELIVERY,
        REPLY,
        REMINDER,
        TICK,
        TRANSACTION,
        /** A plain message, a timer or a notice. */
        SIGNAL
    }

    private final SplittableRandom random;
    private final List<Feature> features;
    private final List<String> names;

    CommandGenerator(SplittableRandom random, List<Feature> features, List<String> names) {
        this.random = random;
        this.features = new ArrayList<>(features);
        this.names = names;
        // Most commands matter only in the handler of an effect, so effects are drawn more often.
        features.stream()
                .filter(Set.of(Feature.DELIVER, Feature.CALL, Feature.REMIND)::contains)
                .forEach(this.features::add);
    }

    List<Command> request() {
        return body(Trigger.REQUEST, 0, false);
    }

    /** Returns the commands of a delivery that no handler has created. */
    List<Command> delivery() {
        return body(Trigger.DELIVERY, MAX_DEPTH, false);
    }

    /** Returns a message for each of some keyed actors. */
    List<Command.Deliver> transaction() {
        var keyed = List.of(Program.keyed(0), Program.keyed(2));
        var first = oneOf(keyed);
        return keyed.stream()
                .filter(each -> each.equals(first) || random.nextInt(4) != 0)
                .map(each -> new Command.Deliver(each, body(Trigger.TRANSACTION, 1, false)))
                .toList();
    }

    private List<Command> body(Trigger trigger, int depth, boolean inChild) {
        if (depth > MAX_DEPTH) {
            return List.of();
        }
        var choices =
                features.stream().filter(each -> fits(each, trigger, inChild)).toList();
        var commands = new ArrayList<Command>();
        int count = depth == 0 ? 1 + random.nextInt(MAX_COMMANDS) : random.nextInt(MAX_COMMANDS);
        for (int i = 0; i < count && !choices.isEmpty(); i++) {
            commands.addAll(commands(oneOf(choices), trigger, depth + 1, inChild));
        }
        return List.copyOf(commands);
    }

    private static boolean fits(Feature feature, Trigger trigger, boolean inChild) {
        if (trigger == Trigger.TICK) {
            return IN_TICKS.contains(feature);
        }
        return switch (feature) {
            case REMIND_ON_START, MAILBOX, SUPERVISION, PASSIVATION, READ_ONLY, NEW_ARGUMENTS, ATOMIC -> false;
            case DEFER -> trigger == Trigger.REQUEST;
            case STASH, BLOCK -> trigger != Trigger.TRANSACTION && trigger != Trigger.SIGNAL;
            case REFUSE -> trigger == Trigger.DELIVERY;
            case CHILD -> !inChild;
            default -> true;
        };
    }

    private List<Command> commands(Feature feature, Trigger trigger, int depth, boolean inChild) {
        if (feature == Feature.BURST) {
            return Collections.nCopies(random.nextInt(2, MAX_BURST), new Command.Deliver(oneOf(names), List.of()));
        }
        return List.of(
                switch (feature) {
                    case SEND -> new Command.Send();
                    case DELIVER -> new Command.Deliver(oneOf(names), body(Trigger.DELIVERY, depth, false));
                    case CHILD ->
                        random.nextInt(6) == 0
                                ? new Command.StopChild()
                                : new Command.Spawn(body(Trigger.DELIVERY, depth, true));
                    case TELL -> new Command.Tell(oneOf(names), body(Trigger.SIGNAL, depth, false));
                    case TIMERS ->
                        random.nextInt(4) == 0
                                ? new Command.CancelTimers()
                                : new Command.Schedule(random.nextInt(5_000), body(Trigger.SIGNAL, depth, inChild));
                    case PIPE -> new Command.Pipe(random.nextInt(5_000), List.of(new Command.Change()));
                    case WATCH ->
                        random.nextInt(4) == 0
                                ? new Command.Unwatch(oneOf(names))
                                : new Command.Watch(oneOf(names), body(Trigger.SIGNAL, depth, inChild));
                    case DECLINE -> new Command.Decline(random.nextBoolean());
                    case DEFER -> new Command.Defer(random.nextInt(3_000), false);
                    case CALL -> call(depth, inChild);
                    case REMIND -> remind(delayMillis(), false, body(Trigger.REMINDER, depth, inChild));
                    case REMIND_EVERY ->
                        remind(random.nextInt(3_000, 20_000), true, body(Trigger.TICK, depth, inChild));
                    case CANCEL -> new Command.Cancel(oneOf(REMINDERS));
                    case STASH ->
                        trigger == Trigger.REQUEST || random.nextInt(4) == 0
                                ? new Command.Unstash()
                                : new Command.Stash();
                    case BECOME -> random.nextBoolean() ? new Command.Become() : new Command.Unbecome();
                    case THROW -> new Command.Throw(oneOf(List.of(1, 1, 2, Command.ALWAYS)));
                    case REFUSE -> new Command.Refuse();
                    case BLOCK -> new Command.Block(oneOf(List.of(5, 300, 2_000, 7_000)));
                    case STOP -> new Command.Stop();
                    case DELETE -> new Command.Delete();
                    default -> new Command.Change();
                });
    }

    private Command call(int depth, boolean inChild) {
        var style = oneOf(List.of(Command.Style.BLOCKING, Command.Style.STAGE, Command.Style.ONE_WAY));
        int failures = features.contains(Feature.THROW) ? oneOf(List.of(0, 0, 1, 2, 5)) : 0;
        var body = style == Command.Style.ONE_WAY ? List.<Command>of() : body(Trigger.REPLY, depth, inChild);
        return new Command.Call(style, failures, body);
    }

    private Command remind(int millis, boolean repeats, List<Command> body) {
        return new Command.Remind(oneOf(REMINDERS), millis, repeats, body);
    }

    private int delayMillis() {
        return random.nextBoolean() ? random.nextInt(1_000) : random.nextInt(25_000);
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
