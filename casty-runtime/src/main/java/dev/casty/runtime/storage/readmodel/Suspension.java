package dev.casty.runtime.storage.readmodel;

import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why a projection must be rebuilt before it may continue. It is stored as an additional emitter of the projection,
 * which stops the projection, and which a rebuild removes.
 */
public enum Suspension {
    /** It would start with the oldest event, but its tables may have the results of an earlier run. */
    EARLIER_OUTPUT(
            "(suspended: earlier output)",
            "it was removed or renamed, or has lost its position, so it would apply events twice"),

    /** Events were logged with ids that it had already passed. */
    SKIPPED_EVENTS(
            "(suspended: skipped events)",
            "it has skipped events that were logged while the log's sequence was behind"),

    /** The log and the projection's tables may be from different times. */
    PARTIAL_RESTORE(
            "(suspended: partial restore)", "the log was restored separately from the actors' states or the positions");

    private final String marker;
    private final String reason;

    Suspension(String marker, String reason) {
        this.marker = marker;
        this.reason = reason;
    }

    /** Returns the suspension among a projection's stored emitters. */
    public static Optional<Suspension> among(Collection<String> emitters) {
        return Stream.of(values())
                .filter(each -> emitters.contains(each.marker))
                .findFirst();
    }

    /** Returns the stored form. */
    public String marker() {
        return marker;
    }

    /** Returns the message for operators. */
    public String describe(String projection) {
        return "the projection " + projection + " is suspended until it is rebuilt, because " + reason;
    }
}
