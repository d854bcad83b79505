package dev.casty.testkit.history;

import java.util.List;

/**
 * The result of a {@link Linearizability} check.
 *
 * @param keys the number of keys checked
 * @param operations the total number of operations
 * @param steps the total number of search steps
 * @param violations the keys whose histories are not linearizable
 * @param undecided the keys for which the search reached the step limit
 * @since 0.1.0
 */
public record Report(int keys, int operations, long steps, List<Violation> violations, List<String> undecided) {
    /** Creates a report with immutable copies of the lists. */
    public Report {
        violations = List.copyOf(violations);
        undecided = List.copyOf(undecided);
    }

    /**
     * A key whose history is not linearizable.
     *
     * @param key the key
     * @param explanation a description of how far the search got, and of the operations that it couldn't explain
     */
    public record Violation(String key, String explanation) {}

    /** Returns whether every key was shown to be linearizable: there are no violations and no undecided keys. */
    public boolean isExplained() {
        return violations.isEmpty() && undecided.isEmpty();
    }

    /**
     * Asserts that every key was shown to be linearizable.
     *
     * @throws AssertionError if there is a violation or an undecided key. The message lists all of them
     */
    public void orThrow() {
        if (!isExplained()) {
            throw new AssertionError(this);
        }
    }

    @Override
    public String toString() {
        var text = new StringBuilder(operations + " operations on " + keys + " keys, " + steps + " steps: ");
        if (isExplained()) {
            return text.append("linearizable").toString();
        }
        text.append(violations.size()).append(" keys are not linearizable");
        if (!undecided.isEmpty()) {
            text.append("; undecided because the search reached its step limit: ")
                    .append(undecided)
                    .append(". To decide them, read more often or make the replies reveal more of the state");
        }
        violations.forEach(each -> text.append('\n').append(each.explanation()));
        return text.toString();
    }
}
