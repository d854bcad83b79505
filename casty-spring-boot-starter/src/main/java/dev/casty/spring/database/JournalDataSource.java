package dev.casty.spring.database;

import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ClassUtils;

/**
 * Gives the journal its own connections to the application's database.
 *
 * <p>Requests that hold a pooled connection while they ask an actor, as {@code @Transactional} methods do, can exhaust
 * the pool, and would then keep the journal from reconnecting. A HikariCP pool is therefore copied with its settings.
 * Any other data source is used as it is. This class is not a {@link DataSource}, so that it is never injected as one.
 */
public final class JournalDataSource implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JournalDataSource.class);

    /** The pool that this class has created, if any. */
    private @Nullable DataSource copy;

    /** Returns the data source for the journal. Called at most once. */
    public DataSource derivedFrom(DataSource application) {
        var derived = isPresent("com.zaxxer.hikari.HikariDataSource") ? HikariCopy.of(application) : application;
        if (derived == application) {
            LOG.warn(
                    "The journal shares the application's {}, and can't reconnect while requests hold all of its"
                            + " connections. Set casty.postgres.url to give the journal its own connections",
                    application.getClass().getName());
        } else {
            copy = derived;
        }
        return derived;
    }

    /** Applies the journal's bound to its pool too, which keeps the connections that the journal has closed. */
    public void limitTo(int maxConnections) {
        if (copy != null) {
            HikariCopy.limit(copy, maxConnections);
        }
    }

    private static boolean isPresent(String className) {
        return ClassUtils.isPresent(className, JournalDataSource.class.getClassLoader());
    }

    @Override
    public void close() {
        if (copy != null) {
            HikariCopy.close(copy);
        }
    }
}
