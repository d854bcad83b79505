package dev.casty.runtime.durable.effects.verdict;

import java.util.List;

/**
 * The conclusion about a step of a saga, or about a part of it: its own method, a call, a {@code once} ask or a delivery.
 * The table is in {@code docs/decisions/sagas.md}.
 */
public enum Verdict {
    /** It has certainly had no effect, so there is nothing to undo. */
    NOTHING,
    DONE,
    /** Undoing it and not undoing it are both guesses. */
    UNKNOWN;

    public static Verdict of(Evidence evidence) {
        return switch (evidence.answer()) {
            case HANDLED -> DONE;
            case MISSING -> UNKNOWN;
            case REJECTED -> evidence.hasUnfinishedAttempt() && evidence.reachesOutside() ? UNKNOWN : NOTHING;
        };
    }

    /** Returns the verdict on work that one message would reverse. That message can't be matched with one of several effects. */
    public static Verdict ofParts(List<Verdict> parts) {
        var effects = parts.stream().filter(each -> each != NOTHING).toList();
        return switch (effects.size()) {
            case 0 -> NOTHING;
            case 1 -> effects.getFirst();
            default -> UNKNOWN;
        };
    }
}
