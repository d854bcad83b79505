package dev.casty.tests.guarantees.program;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Generates {@linkplain Program#isSerial serial programs}. Two runs of one can be compared because it has no races:
 * delayed work is due between two steps and only changes a list, and a handler that ends an actor starts nothing on it.
 */
final class StepGenerator {
    private static final int MAX_STEPS = 7;
    private static final String NAMED = "worker-1";
    private static final List<String> NAMES = List.of(Program.keyed(0), NAMED, Program.keyed(2));
    private static final List<Command> CHANGE = List.of(new Command.Change());
    private static final String REMINDER = "first";

    /** Long enough for a node to begin leaving meanwhile. */
    private static final int STAGE_MILLIS = 2_000;

    private final Storage storage;
    private final long seed;
    private final Choices choices;

    /** Most steps go to one actor, so that they meet each other's work. */
    private final String subject;

    StepGenerator(Storage storage, long seed) {
        this.storage = storage;
        this.seed = seed;
        choices = new Choices(seed, Feature.SERIAL);
        subject = choices.oneOf(NAMES);
    }

    Program program() {
        boolean restarts = storage.isCluster() && choices.oneIn(4);
        var actions = new ArrayList<Action>();
        for (int left = choices.between(3, restarts ? 4 : MAX_STEPS); left > 0; left--) {
            actions.addAll(restarts ? stepDuringRestart() : steps());
        }
        return new Program(storage, RetryLimit.NONE, seed, false, List.of(), List.copyOf(actions));
    }

    /** A move loses the work in memory, so these steps have none. The client's node keeps running. */
    private List<Action> stepDuringRestart() {
        var actor = choices.oneOf(NAMES);
        var way = choices.oneOf(List.of(Way.ASK, Way.ONCE));
        var commands =
                List.<Command>of(new Command.Deliver(other(actor), CHANGE), new Command.Defer(STAGE_MILLIS, false));
        return List.of(
                new Action.Step(0, actor, way, commands),
                new Action.Wait(choices.between(0, STAGE_MILLIS / 2)),
                new Action.Inject(Fault.RESTART, choices.between(1, 2), 0));
    }

    private List<Action> steps() {
        var actor = choices.oneIn(3) ? choices.oneOf(NAMES) : subject;
        int node = choices.node();
        return switch (choices.between(0, 9)) {
            case 0, 1, 2 -> List.of(rolledBack(node, actor));
            case 3, 4 -> watchedEnding(node, choices.oneOf(NAMES));
            case 5 -> List.of(choices.oneIn(2) ? stashed(node, actor) : deferred(node, actor));
            default -> List.of(new Action.Step(node, actor, way(actor), some(() -> continuing(actor))));
        };
    }

    private Way way(String actor) {
        var ways = new ArrayList<>(List.of(Way.ASK, Way.ONCE, Way.DELIVERY, Way.CALL, Way.REMINDER));
        if (canParticipate(actor)) {
            ways.add(Way.TRANSACTION);
        }
        return choices.oneOf(ways);
    }

    private boolean canParticipate(String actor) {
        return storage.hasTransactions() && actor.endsWith(Program.KEYED);
    }

    private Action stashed(int node, String actor) {
        var way = choices.oneOf(List.of(Way.ASK, Way.DELIVERY));
        return new Action.Step(node, actor, way, List.of(new Command.Stash(), new Command.Change()));
    }

    private Action deferred(int node, String actor) {
        boolean fails = choices.oneIn(2);
        var way = choices.oneOf(List.of(Way.ASK, Way.ONCE));
        var work = fails ? continuing(actor) : new Command.Change();
        return new Action.Step(node, actor, way, List.of(work, new Command.Defer(STAGE_MILLIS, fails)));
    }

    private Action rolledBack(int node, String actor) {
        var commands = new ArrayList<>(some(() -> choices.oneIn(3) ? disruption() : continuing(actor)));
        if (choices.oneIn(3) && canParticipate(actor)) {
            return new Action.Step(node, actor, Way.ABORTED_TRANSACTION, List.copyOf(commands));
        }
        commands.add(new Command.Decline(choices.oneIn(2)));
        return new Action.Step(node, actor, way(actor), List.copyOf(commands));
    }

    private List<Command> some(Supplier<Command> commands) {
        return Stream.generate(commands).limit(choices.between(1, 3)).toList();
    }

    /** Returns a command after which the actor keeps running. */
    private Command continuing(String actor) {
        return switch (choices.between(0, 15)) {
            case 0, 1 -> new Command.Schedule(betweenSteps(), CHANGE);
            case 2 -> new Command.Pipe(betweenSteps(), CHANGE);
            case 3 -> new Command.Remind(REMINDER, betweenSteps(), false, CHANGE);
            case 4, 5, 6 -> watch(other(actor));
            case 7 ->
                new Command.Spawn(choices.oneIn(2) ? CHANGE : List.of(new Command.Schedule(betweenSteps(), CHANGE)));
            case 8 -> choices.oneOf(List.of(new Command.CancelTimers(), new Command.Cancel(REMINDER)));
            case 9 -> choices.oneOf(List.of(new Command.Unwatch(other(actor)), new Command.Unstash()));
            case 10 -> new Command.Call(Command.Style.BLOCKING, 0, CHANGE);
            default -> output(actor);
        };
    }

    private Command output(String actor) {
        var body = Collections.<Command>nCopies(choices.between(1, 3), new Command.Change());
        return switch (choices.between(0, 4)) {
            case 0, 1 -> new Command.Tell(other(actor), body);
            case 2 -> new Command.Deliver(other(actor), body);
            case 3 -> new Command.Send();
            default -> new Command.Change();
        };
    }

    /** An actor ends, while another watches it and may get its last message. */
    private List<Action> watchedEnding(int node, String actor) {
        var watcher = other(actor);
        var watch = watch(actor);
        return List.of(
                new Action.Step(choices.node(), watcher, way(watcher), List.of(watch)),
                new Action.Step(node, actor, way(actor), ending(actor, watcher)));
    }

    private static Command watch(String target) {
        return new Command.Watch(target, List.of());
    }

    private List<Command> ending(String actor, String watcher) {
        var commands =
                new ArrayList<>(some(() -> choices.oneIn(2) ? new Command.Tell(watcher, CHANGE) : output(actor)));

        commands.add(choices.oneOf(
                List.of(new Command.Stop(), new Command.Stop(), new Command.Delete(), new Command.StopChild())));
        return List.copyOf(commands);
    }

    private Command disruption() {
        return choices.oneOf(List.of(
                new Command.Stop(),
                new Command.Delete(),
                new Command.StopChild(),
                new Command.Become(),
                new Command.Emit()));
    }

    private int betweenSteps() {
        return Action.Step.MILLIS * choices.between(0, 3) + Action.Step.MILLIS / 2;
    }

    private String other(String actor) {
        return actor.equals(subject)
                ? choices.oneOf(
                        NAMES.stream().filter(each -> !each.equals(actor)).toList())
                : subject;
    }
}
