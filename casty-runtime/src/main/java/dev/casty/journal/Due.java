package dev.casty.journal;

import java.util.List;

/**
 * The keys whose {@linkplain WakeTime wake time} has passed, as returned by {@link OpenJournal#due}.
 *
 * @param keys the due keys, earliest first
 * @param nextMillis the earliest remaining wake time in epoch milliseconds, or {@link WakeTime#NEVER} if there is none.
 *     It may already have passed
 * @since 0.1.0
 */
public record Due(List<String> keys, long nextMillis) {
    /** The result for a journal in which no key has a wake time. */
    public static final Due NOTHING = new Due(List.of(), WakeTime.NEVER);

    public Due {
        keys = List.copyOf(keys);
    }
}
