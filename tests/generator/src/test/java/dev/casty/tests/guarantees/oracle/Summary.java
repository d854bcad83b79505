package dev.casty.tests.guarantees.oracle;

import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Notation;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.Way;
import dev.casty.tests.guarantees.trace.Observation.Attempt;
import dev.casty.tests.guarantees.trace.Observation.Probing;
import dev.casty.tests.guarantees.trace.Observation.Replied;
import dev.casty.tests.guarantees.trace.Observation.Result;
import dev.casty.tests.guarantees.trace.Observation.StepBegan;
import dev.casty.tests.guarantees.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The visible outcome of a {@linkplain Program#isSerial serial program}, in a form that two runs can compare.
 *
 * @param commits each committed handler with its actor and commands, and the step in which it ran
 * @param orders the sequence of the messages and notices from one actor to another
 * @param replies how the application's ask ended, by step
 */
public record Summary(List<String> commits, Map<String, List<String>> orders, Map<Integer, String> replies) {
    public static Summary of(Trace trace) {
        var history = new History(trace);
        var summary = new Summary(new ArrayList<>(), new TreeMap<>(), new TreeMap<>());
        int probing = history.all(Probing.class).getFirst().id();
        history.all(Attempt.class).stream()
                .filter(each ->
                        each.result() == Result.HANDLED && history.commits().isCommitted(each.id()))
                .filter(each ->
                        !isCarrier(each) && !(history.effect(each.effect()).isRequest() && each.effect() > probing))
                .forEach(each -> summary.addCommit(history, each));
        history.all(Replied.class).stream()
                .filter(each -> each.effect() < probing)
                .forEach(each -> summary.addReply(history, each));
        return summary;
    }

    /** Whether the handler only passes the message of a step on. */
    private static boolean isCarrier(Attempt attempt) {
        return attempt.actor().equals(Program.COURIER)
                || attempt.commands().stream()
                        .anyMatch(each -> each instanceof Command.Remind remind
                                && remind.name().equals(Action.Step.REMINDER));
    }

    private void addCommit(History history, Attempt attempt) {
        var effect = history.effect(attempt.effect());
        var message = Notation.format(effect.isInMemory() ? effect.command() : attempt.commands());
        // A restart delays deliveries by any number of steps.
        var time = !effect.isDelivery() || !restarts(history) ? " in step " + stepAt(history, attempt.id()) : "";
        commits.add(attempt.actor() + " committed " + message + time);
        switch (effect.command()) {
            case Command.Tell _ -> addInOrder(effect.sender(), attempt.actor(), message);
            case Command.Watch watch -> addInOrder(watch.target(), attempt.actor(), message);
            default -> {}
        }
    }

    /** Looks at the steps, because the twin in one process has no faults. */
    private static boolean restarts(History history) {
        return history.all(StepBegan.class).stream()
                .allMatch(each -> each.step().has(Command.Defer.class));
    }

    private void addInOrder(String sender, String receiver, String message) {
        orders.computeIfAbsent(sender + " to " + receiver, _ -> new ArrayList<>())
                .add(message);
    }

    private void addReply(History history, Replied reply) {
        int step = stepAt(history, reply.effect());
        var sent = history.all(StepBegan.class).get(step - 1).step();
        // Whether a stashed ask times out depends on how soon the run ends.
        if (Set.of(Way.ASK, Way.ONCE, Way.TRANSACTION).contains(sent.way()) && !sent.has(Command.Stash.class)) {
            replies.put(step, reply.failure().isEmpty() ? "a reply" : reply.failure());
        }
    }

    private static int stepAt(History history, int moment) {
        return (int) history.all(StepBegan.class).stream()
                .filter(each -> each.id() < moment)
                .count();
    }

    /** Returns how this run differs from that of a twin, which may have fewer or more replies. */
    public List<String> differences(Summary twin) {
        var differences = new ArrayList<String>();
        without(commits, twin.commits).forEach(each -> differences.add("only here: " + each));
        without(twin.commits, commits).forEach(each -> differences.add("only in the twin: " + each));
        if (differences.isEmpty() && !orders.equals(twin.orders)) {
            differences.add("the order is " + orders + " instead of " + twin.orders);
        }
        replies.forEach((step, reply) -> {
            if (!reply.equals(twin.replies.getOrDefault(step, reply))) {
                differences.add("step " + step + " got " + reply + " instead of " + twin.replies.get(step));
            }
        });
        return differences;
    }

    private static List<String> without(List<String> all, List<String> removed) {
        var rest = new ArrayList<>(all);
        removed.forEach(rest::remove);
        return rest;
    }
}
