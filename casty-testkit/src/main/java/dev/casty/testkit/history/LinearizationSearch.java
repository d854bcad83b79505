package dev.casty.testkit.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Searches depth-first for a linearization of one key's operations, skipping configurations it has already visited. */
final class LinearizationSearch<S, I, O> {
    /** The number of linearized operations that a violation report shows. */
    private static final int MAX_OPERATIONS_SHOWN = 10;

    private final Model<S, I, O> model;
    private final String key;
    /** The completed operations, followed by those with an unknown outcome, each sorted by start time. */
    private final List<Operation<I, O>> operations;

    private final int completedCount;
    private final long maxSteps;
    private final BitSet linearized = new BitSet();
    private final Set<Configuration<S>> visited = new HashSet<>();
    private final Deque<Frame<S>> order = new ArrayDeque<>();
    private long steps;
    /** The longest partial linearization found so far. */
    private List<Integer> best = List.of();

    private S bestState;

    enum Result {
        LINEARIZABLE,
        VIOLATED,
        UNDECIDED
    }

    /**
     * A point in the search.
     *
     * @param first the first completed operation that is not linearized yet
     * @param later the completed operations after {@code first} that are linearized
     * @param unknown the operations with an unknown outcome that are linearized
     * @param state the model's state
     */
    private record Configuration<S>(int first, BitSet later, BitSet unknown, S state) {}

    /** A linearized operation, with the state before it and the alternatives to try when backtracking. */
    private record Frame<S>(int operation, S before, Iterator<Integer> choices) {}

    LinearizationSearch(List<Operation<I, O>> all, Model<S, I, O> model, long maxSteps) {
        this.model = model;
        this.maxSteps = maxSteps;
        key = all.getFirst().key();
        var byStart = Comparator.comparingLong((Operation<I, O> each) -> each.began());
        var sorted = new ArrayList<>(all.stream()
                .filter(each -> each.outcome() instanceof Outcome.Returned)
                .sorted(byStart)
                .toList());
        completedCount = sorted.size();
        all.stream()
                .filter(each -> each.outcome() instanceof Outcome.Unknown)
                .sorted(byStart)
                .forEach(sorted::add);
        operations = sorted;
        bestState = model.initial();
    }

    long steps() {
        return steps;
    }

    Result run() {
        var state = model.initial();
        int remaining = completedCount;
        var choices = choices(state);
        while (remaining > 0) {
            if (steps > maxSteps) {
                saveIfLongest(state);
                return Result.UNDECIDED;
            }
            if (choices.hasNext()) {
                int chosen = choices.next();
                var after = linearize(chosen, state);
                if (after != null) {
                    order.push(new Frame<>(chosen, state, choices));
                    state = after;
                    remaining -= chosen < completedCount ? 1 : 0;
                    choices = choices(state);
                }
            } else if (order.isEmpty()) {
                return Result.VIOLATED;
            } else {
                saveIfLongest(state);
                var last = order.pop();
                linearized.clear(last.operation());
                remaining += last.operation() < completedCount ? 1 : 0;
                state = last.before();
                choices = last.choices();
            }
        }
        return Result.LINEARIZABLE;
    }

    /**
     * Linearizes an operation and returns the next state. Returns null and changes nothing if the model's reply
     * differs, or if the resulting configuration was already visited or is a dead end.
     */
    private @Nullable S linearize(int chosen, S state) {
        steps++;
        var operation = operations.get(chosen);
        var step = model.apply(state, operation.input());
        boolean matchesModel = operation.outcome() instanceof Outcome.Returned<O>(var answer)
                ? answer.equals(step.answer())
                : !step.state().equals(state); // without an effect, it can be omitted
        if (!matchesModel) {
            return null;
        }
        linearized.set(chosen);
        var configuration = configuration(step.state());
        if (isViable(configuration) && visited.add(configuration)) {
            return step.state();
        }
        linearized.clear(chosen);
        return null;
    }

    /** Returns whether the model may still produce the reply of the first completed operation not yet linearized. */
    private boolean isViable(Configuration<S> configuration) {
        if (configuration.first() == completedCount) {
            return true;
        }
        var first = operations.get(configuration.first());
        return !(first.outcome() instanceof Outcome.Returned<O>(var answer))
                || model.mayAnswer(configuration.state(), first.input(), answer);
    }

    private Configuration<S> configuration(S state) {
        int first = Math.min(linearized.nextClearBit(0), completedCount);
        return new Configuration<>(
                first, linearized.get(first, completedCount), linearized.get(completedCount, operations.size()), state);
    }

    /**
     * Returns the operations to try next. An operation that gets its observed reply without changing the state can
     * always go first, so it is then the only choice.
     */
    private Iterator<Integer> choices(S state) {
        var next = next();
        for (int each : next) {
            if (operations.get(each).outcome() instanceof Outcome.Returned<O>(var answer)) {
                steps++;
                var step = model.apply(state, operations.get(each).input());
                if (answer.equals(step.answer()) && step.state().equals(state)) {
                    return List.of(each).iterator();
                }
            }
        }
        return next.iterator();
    }

    /** Returns the remaining operations that real time allows next: those that began before any of them ended. */
    private List<Integer> next() {
        var next = new ArrayList<Integer>();
        long firstEnd = Long.MAX_VALUE;
        for (int each = linearized.nextClearBit(0); each < completedCount; each = linearized.nextClearBit(each + 1)) {
            if (operations.get(each).began() > firstEnd) {
                break;
            }
            next.add(each);
            firstEnd = Math.min(firstEnd, operations.get(each).ended());
        }
        long end = firstEnd;
        next.removeIf(each -> operations.get(each).began() > end);
        for (int each = linearized.nextClearBit(completedCount);
                each < operations.size() && operations.get(each).began() <= end;
                each = linearized.nextClearBit(each + 1)) {
            next.add(each);
        }
        return next;
    }

    /** Saves the current order if it is the longest so far. Called only before backtracking, to avoid copying. */
    private void saveIfLongest(S state) {
        if (order.size() > best.size()) {
            best = order.stream().map(Frame::operation).toList().reversed();
            bestState = state;
        }
    }

    /** Describes the longest partial linearization, and why no operation can follow it. */
    String explanation() {
        linearized.clear();
        best.forEach(linearized::set);
        var text = new StringBuilder("No order of the " + operations.size() + " operations of " + key
                + " explains their replies. The longest valid order has ");
        text.append(best.size()).append(" of them");
        best.stream()
                .skip(Math.max(0, best.size() - MAX_OPERATIONS_SHOWN))
                .forEach(each -> text.append("\n    ").append(operations.get(each)));
        text.append("\n  when the state is ").append(bestState).append(". None of these can come next:");
        for (int each : next()) {
            text.append("\n    ").append(operations.get(each)).append(describeMismatch(each));
        }
        return text.toString();
    }

    /** Describes why an operation can't follow the longest partial linearization. */
    private String describeMismatch(int chosen) {
        var operation = operations.get(chosen);
        var step = model.apply(bestState, operation.input());
        if (operation.outcome() instanceof Outcome.Returned<O>(var answer) && !answer.equals(step.answer())) {
            return ", but the model replies " + step.answer();
        }
        linearized.set(chosen);
        var configuration = configuration(step.state());
        linearized.clear(chosen);
        return isViable(configuration)
                ? ""
                : ", but no later state could explain " + operations.get(configuration.first());
    }
}
