package dev.casty.inspect;

/**
 * Size statistics of an actor system's journal.
 *
 * @param place the directory of the journal's files, or the kind of database; otherwise empty
 * @param states the number of actors with a stored state; may be an estimate for a large database
 * @param segments the number of segment files; 0 if the journal has no files
 * @param bytes the total size of the segment files
 * @param neededBytes the size of the live data in those files; compaction reclaims the rest once enough has accumulated
 * @param roomBytes the free disk space; -1 if it is unknown or the journal has no files
 * @since 0.1.0
 */
public record JournalSummary(String place, long states, int segments, long bytes, long neededBytes, long roomBytes) {
    /** Creates a summary in which the free disk space is unknown. */
    public JournalSummary(String place, long states, int segments, long bytes, long neededBytes) {
        this(place, states, segments, bytes, neededBytes, -1);
    }
}
