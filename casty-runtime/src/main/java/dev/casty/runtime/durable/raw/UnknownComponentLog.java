package dev.casty.runtime.durable.raw;

import dev.casty.runtime.actor.telemetry.Descriptions;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;

/** Warns once about each stored component that handlers can't see, because this release lacks it. Thread-safe. */
public final class UnknownComponentLog {
    private static final int MAX_LOGGED = 1_000;
    private static final int MAX_NAME_LENGTH = 100;

    /** Shared by all systems, like the log itself. */
    private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet();

    private UnknownComponentLog() {}

    /** {@code holder} describes the message or the field, as in "the field price of Cart". */
    public static void report(String holder, String component) {
        if (LOGGED.size() < MAX_LOGGED && LOGGED.add(holder + "." + component)) {
            LoggerFactory.getLogger(UnknownComponentLog.class)
                    .warn(
                            "This release doesn't have the component {}, which has a value in {}. Handlers run without"
                                    + " it, and their copies of the record lack it. Mark the component @Required if"
                                    + " that is not acceptable",
                            printable(component),
                            holder);
        }
    }

    static String printable(String component) {
        return Descriptions.abbreviate(component, MAX_NAME_LENGTH).replaceAll("\\p{Cntrl}", "?");
    }
}
