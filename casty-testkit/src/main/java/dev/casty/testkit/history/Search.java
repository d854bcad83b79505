package dev.casty.testkit.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Searches depth-first for a linearization of one key's operations, skipping configurations it has already visited. */
final class Search<S, I, O> {
    /** The number of linearized operations that a violation report shows. */
    private static final int LAST = 10;

    private final Model<S, I, O> model;
    private final String key;
    /** The completed operations, followed by those with an unknown outcome, each sorted by start time. */
    private final List<Operation<I, O>> operations;

    private final int answered;
    private final long mostSteps;
    private final BitSet placed = new BitSet();
    private final Set<Place<S>> been = new HashSet<>();
    private final Deque<Placed<S>> order = new ArrayDeque<>();
    private long steps;
    /** The longest partial linearization found so far. */
    private List<Integer> best = List.of();

    private S bestState;

    enum Result {
        EXPLAINED,
        VIOLATED,
        UNDECIDED
    }

    /**
     * A point in the search.
     *
     * @param first the first completed operation that is not linearized yet
     * @param later the completed operations after {@code first} that are linearized
     * @param guessed the operations with an unknown outcome that are linearized
     * @param state the model's state
     */
    private record Place<S>(int first, BitSet later, BitSet guessed, S state) {}

    /** A linearized operation, with the state before it and the alternatives to try when backtracking. */
    private record Placed<S>(int operation, S before, Choices choices) {}

    /** The operations that can come next, and how many of them have been tried. */
    private static final class Choices {
        private final int[] operations;
        private int tried;

        Choices(int[] operations) {
            this.operations = operations;
        }
    }

    Search(List<Operation<I, O>> all, Model<S, I, O> model, long mostSteps) {
        this.model = model;
        this.mostSteps = mostSteps;
        key = all.getFirst().key();
        var byBeginning = Comparator.comparingLong((Operation<I, O> each) -> each.began());
        var sorted = new ArrayList<>(all.stream()
                .filter(each -> each.outcome() instanceof Outcome.Returned)
                .sorted(byBeginning)
                .toList());
        answered = sorted.size();
        all.stream()
                .filter(each -> each.outcome() instanceof Outcome.Unknown)
                .sorted(byBeginning)
                .forEach(sorted::add);
        operations = sorted;
        bestState = model.initial();
    }

    long steps() {
        return steps;
    }

    Result run() {
        var state = model.initial();
        int left = answered;
        var choices = choices(state);
        while (left > 0) {
            if (steps > mostSteps) {
                remember(state);
                return Result.UNDECIDED;
            }
            if (choices.tried < choices.operations.length) {
                int chosen = choices.operations[choices.tried++];
                var after = place(chosen, state);
                if (after != null) {
                    order.push(new Placed<>(chosen, state, choices));
                    state = after;
                    left -= chosen < answered ? 1 : 0;
                    choices = choices(state);
                }
            } else if (order.isEmpty()) {
                return Result.VIOLATED;
            } else {
                remember(state);
                var last = order.pop();
                placed.clear(last.operation());
                left += last.operation() < answered ? 1 : 0;
                state = last.before();
                choices = last.choices();
            }
        }
        return Result.EXPLAINED;
    }

    /**
     * Linearizes an operation and returns the next state. Returns null and changes nothing if the model's reply
     * differs, or if the resulting configuration was already visited or is a dead end.
     */
    private @Nullable S place(int chosen, S state) {
        steps++;
        var operation = operations.get(chosen);
        var step = model.apply(state, operation.input());
        boolean isAsAnswered = operation.outcome() instanceof Outcome.Returned<O>(var answer)
                ? answer.equals(step.answer())
                : !step.state().equals(state); // without an effect, it can be omitted
        if (!isAsAnswered) {
            return null;
        }
        placed.set(chosen);
        var here = here(step.state());
        if (isHopeful(here) && been.add(here)) {
            return step.state();
        }
        placed.clear(chosen);
        return null;
    }

    /** Returns whether the model may still produce the reply of the first completed operation not yet linearized. */
    private boolean isHopeful(Place<S> here) {
        if (here.first() == answered) {
            return true;
        }
        var first = operations.get(here.first());
        return !(first.outcome() instanceof Outcome.Returned<O>(var answer))
                || model.mayAnswer(here.state(), first.input(), answer);
    }

    private Place<S> here(S state) {
        int first = Math.min(placed.nextClearBit(0), answered);
        return new Place<>(first, placed.get(first, answered), placed.get(answered, operations.size()), state);
    }

    /**
     * Returns the operations to try next. An operation that gets its observed reply without changing the state can
     * always go first, so it is then the only choice.
     */
    private Choices choices(S state) {
        int[] next = next();
        for (int each : next) {
            if (operations.get(each).outcome() instanceof Outcome.Returned<O>(var answer)) {
                steps++;
                var step = model.apply(state, operations.get(each).input());
                if (answer.equals(step.answer()) && step.state().equals(state)) {
                    return new Choices(new int[] {each});
                }
            }
        }
        return new Choices(next);
    }

    /** Returns the remaining operations that real time allows next: those that began before any of them ended. */
    private int[] next() {
        var next = new ArrayList<Integer>();
        long firstEnd = Long.MAX_VALUE;
        for (int each = placed.nextClearBit(0); each < answered; each = placed.nextClearBit(each + 1)) {
            if (operations.get(each).began() > firstEnd) {
                break;
            }
            next.add(each);
            firstEnd = Math.min(firstEnd, operations.get(each).ended());
        }
        long end = firstEnd;
        next.removeIf(each -> operations.get(each).began() > end);
        for (int each = placed.nextClearBit(answered);
                each < operations.size() && operations.get(each).began() <= end;
                each = placed.nextClearBit(each + 1)) {
            next.add(each);
        }
        return next.stream().mapToInt(Integer::intValue).toArray();
    }

    /** Saves the current order if it is the longest so far. Called only before backtracking, to avoid copying. */
    private void remember(S state) {
        if (order.size() > best.size()) {
            best = order.stream().map(Placed::operation).toList().reversed();
            bestState = state;
        }
    }

    /** Describes the longest partial linearization, and why no operation can follow it. */
    String explanation() {
        placed.clear();
        best.forEach(placed::set);
        var text = new StringBuilder("No order of the " + operations.size() + " operations of " + key
                + " explains their replies. The longest valid order has ");
        text.append(best.size()).append(" of them");
        best.stream()
                .skip(Math.max(0, best.size() - LAST))
                .forEach(each -> text.append("\n    ").append(operations.get(each)));
        text.append("\n  when the state is ").append(bestState).append(". None of these can come next:");
        for (int each : next()) {
            text.append("\n    ").append(operations.get(each)).append(objection(each));
        }
        return text.toString();
    }

    /** Describes why an operation can't follow the longest partial linearization. */
    private String objection(int chosen) {
        var operation = operations.get(chosen);
        var step = model.apply(bestState, operation.input());
        if (operation.outcome() instanceof Outcome.Returned<O>(var answer) && !answer.equals(step.answer())) {
            return ", but the model replies " + step.answer();
        }
        placed.set(chosen);
        var here = here(step.state());
        placed.clear(chosen);
        return isHopeful(here) ? "" : ", but no later state could explain " + operations.get(here.first());
    }
}
