package dev.casty.postgres.journal.query;

import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns of states that may have lost entries, once for each key. Thread-safe. */
public final class GapLog {
    private static final Logger LOG = LoggerFactory.getLogger(GapLog.class);
    private static final int MAX_KEYS = 1_000;

    private final Set<String> reported = new HashSet<>();

    void check(CheckedState state) {
        var doubt = state.doubt();
        if (doubt != null) {
            report(state.key(), doubt);
        }
    }

    private synchronized void report(String key, String doubt) {
        if (reported.size() < MAX_KEYS && reported.add(key)) {
            LOG.warn(
                    "The state of {} may be incomplete: {}. The actor continues with the remaining entries. If the"
                            + " database was restored in part or edited, restore the actor's rows from a backup{}",
                    key,
                    doubt,
                    reported.size() < MAX_KEYS
                            ? ""
                            : ". Further actors will not be logged, but `casty-journal verify` lists them all");
        }
    }
}
