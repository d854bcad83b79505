package dev.casty.tests.guarantees.program;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reduces a failing program by trying smaller variants and keeping each one that still fails. */
public final class Shrinker {
    private Shrinker() {}

    /** Returns the smallest failing variant that it finds within the given time. */
    public static Program shrink(Program failing, Predicate<Program> fails, Duration limit) {
        long deadline = System.nanoTime() + limit.toNanos();
        var best = failing;
        var variants = variants(best);
        // Continues at the same position after a success, because the earlier variants have just been tried.
        for (int position = 0, misses = 0; misses < variants.size() && System.nanoTime() - deadline < 0; ) {
            position %= variants.size();
            if (fails.test(variants.get(position))) {
                best = variants.get(position);
                variants = variants(best);
                misses = 0;
            } else {
                position++;
                misses++;
            }
        }
        return best;
    }

    private static List<Program> variants(Program program) {
        var actions = program.actions();
        var halves = actions.size() < 6
                ? Stream.<List<Action>>empty()
                : Stream.of(
                        actions.subList(0, actions.size() / 2), actions.subList(actions.size() / 2, actions.size()));
        var sameArguments =
                new Program(program.storage(), program.retryLimit(), program.seed(), false, program.actors(), actions);
        return Stream.of(
                        actions.stream()
                                .map(Object::getClass)
                                .distinct()
                                .map(type -> program.withActions(actions.stream()
                                        .filter(each -> !type.isInstance(each))
                                        .toList())),
                        halves.map(program::withActions),
                        smaller(actions, Shrinker::smallerActions).map(program::withActions),
                        smaller(program.actors(), Shrinker::smallerSetups).map(program::withActors),
                        Stream.of(sameArguments))
                .flatMap(Function.identity())
                .filter(each -> !each.equals(program))
                .toList();
    }

    /** Returns the lists that lack one element, followed by those in which one element is smaller. */
    private static <T> Stream<List<T>> smaller(List<T> list, Function<T, Stream<T>> smallerElements) {
        var removals = IntStream.range(0, list.size()).mapToObj(index -> replace(list, index, List.of()));
        var replacements = IntStream.range(0, list.size())
                .boxed()
                .flatMap(index ->
                        smallerElements.apply(list.get(index)).map(each -> replace(list, index, List.of(each))));
        return Stream.concat(removals, replacements);
    }

    private static <T> List<T> replace(List<T> list, int index, List<T> replacement) {
        var changed = new ArrayList<>(list);
        changed.remove(index);
        changed.addAll(index, replacement);
        return List.copyOf(changed);
    }

    private static Stream<Action> smallerActions(Action action) {
        return switch (action) {
            case Action.Ask ask ->
                smallerBodies(ask.commands()).map(each -> new Action.Ask(ask.node(), ask.actor(), each));
            case Action.AskOnce ask ->
                smallerBodies(ask.commands()).map(each -> new Action.AskOnce(ask.node(), ask.actor(), each));
            case Action.Enqueue enqueue ->
                smaller(enqueue.messages(), each -> smallerBodies(each.body()).map(each::with))
                        .map(each -> new Action.Enqueue(enqueue.node(), each, enqueue.millis(), enqueue.commits()));
            case Action.Atomic atomic ->
                smaller(atomic.parts(), each -> smallerBodies(each.body()).map(each::with))
                        .filter(each -> !each.isEmpty())
                        .map(each -> new Action.Atomic(atomic.node(), each, atomic.aborts()));
            // Hoisting a command out of a step could add a race.
            case Action.Step step ->
                smaller(step.commands(), _ -> Stream.empty())
                        .map(each -> new Action.Step(step.node(), step.actor(), step.way(), each));
            case Action.Deploy deploy ->
                Stream.of(new Action.Deploy(deploy.release(), true, false))
                        .filter(each -> !each.equals(deploy))
                        .map(Action.class::cast);
            case Action.Inject inject
            when inject.millis() > 1_000 -> Stream.of(new Action.Inject(inject.fault(), inject.target(), 1_000));
            default -> Stream.empty();
        };
    }

    private static Stream<List<Command>> smallerBodies(List<Command> body) {
        return smaller(body, Shrinker::smallerCommands);
    }

    private static Stream<Command> smallerCommands(Command command) {
        if (!(command instanceof Command.WithBody outer)) {
            return Stream.empty();
        }
        // Nested effects are valid in place of the outer one, whereas a stash or a refusal may not be.
        var hoisted = outer.body().stream().filter(Command.WithBody.class::isInstance);
        var reliable = command instanceof Command.Call call && call.failures() > 0
                ? Stream.<Command>of(new Command.Call(call.style(), 0, call.body()))
                : Stream.<Command>empty();
        return Stream.concat(
                Stream.concat(hoisted, reliable), smallerBodies(outer.body()).map(outer::with));
    }

    private static Stream<Setup> smallerSetups(Setup setup) {
        var name = setup.name();
        int idle = setup.passivateMillis();
        int interval = setup.startReminderMillis();
        return Stream.of(
                new Setup(name, Setup.Queue.UNBOUNDED, setup.supervision(), idle, interval),
                new Setup(name, setup.mailbox(), Setup.OnFailure.DEFAULT, idle, interval),
                new Setup(name, setup.mailbox(), setup.supervision(), 0, interval),
                new Setup(name, setup.mailbox(), setup.supervision(), idle, 0));
    }
}
