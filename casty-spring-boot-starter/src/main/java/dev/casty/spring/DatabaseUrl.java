package dev.casty.spring;

import dev.casty.journal.JournalException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The value of {@code casty.postgres.url}. Only the database can tell whether a {@link LiteralValue} in it is a mistake, because
 * a password may contain anything. No message contains the URL.
 */
final class DatabaseUrl {
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseUrl.class);

    private final String url;

    DatabaseUrl(String url) {
        this.url = url;
    }

    /** Runs a task that parses or uses the URL, and names the property if the task fails and the URL has a flaw. */
    <T> T explaining(Supplier<T> task) {
        try {
            return task.get();
        } catch (IllegalArgumentException | JournalException e) {
            var flaw = LiteralValue.flawOf(url).orElseThrow(() -> e);
            // Not the exception for an invalid property, for which Spring Boot would print the value.
            throw new IllegalStateException(
                    "casty.postgres.url has " + flaw + ", and was taken literally. That may be why startup has failed: "
                            + e.getMessage(),
                    e);
        }
    }

    /** Warns about a flaw outside the passwords. */
    void warnIfFlawed() {
        LiteralValue.flawOf(url.replaceAll("(?i)password=[^&]*", ""))
                .ifPresent(flaw -> LOG.warn("The value of casty.postgres.url has {}, and is taken literally", flaw));
    }
}
