package dev.casty.spring.database;

import com.zaxxer.hikari.HikariDataSource;
import java.time.Duration;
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

    private @Nullable Runnable closer;

    /** Returns the data source for the journal. Called at most once. */
    public DataSource derivedFrom(DataSource application) {
        var derived = isPresent("com.zaxxer.hikari.HikariDataSource") ? Hikari.copy(application, this) : application;
        if (derived == application) {
            LOG.warn(
                    "The journal shares the application's {}, and can't reconnect while requests hold all of its"
                            + " connections. Set casty.postgres.url to give the journal its own connections",
                    application.getClass().getName());
        }
        return derived;
    }

    private static boolean isPresent(String className) {
        return ClassUtils.isPresent(className, JournalDataSource.class.getClassLoader());
    }

    @Override
    public void close() {
        if (closer != null) {
            closer.run();
        }
    }

    /** Loaded only if HikariCP is present. */
    private static final class Hikari {
        /** The writer, the registers, the outbox and four readers, plus replacements for aborted connections. */
        private static final int MAX_CONNECTIONS = 10;

        /** The shortest that HikariCP allows. */
        private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

        static DataSource copy(DataSource application, JournalDataSource owner) {
            // A subclass may connect in a way that its settings don't describe.
            if (application.getClass() != HikariDataSource.class) {
                return application;
            }
            var original = (HikariDataSource) application;
            var copy = new HikariDataSource();
            original.copyStateTo(copy);
            boolean isVersion7 = isPresent("com.zaxxer.hikari.HikariCredentialsProvider");
            if (isVersion7
                    && original.getCredentialsProvider() == null
                    && original.getCredentialsProviderClassName() == null) {
                // Follows a password that is rotated at run time.
                copy.setCredentialsProvider(original::getCredentials);
            }
            copy.setPoolName("casty-journal");
            copy.setMaximumPoolSize(MAX_CONNECTIONS);
            copy.setMinimumIdle(0);
            copy.setIdleTimeout(IDLE_TIMEOUT.toMillis());
            copy.setLeakDetectionThreshold(0);
            owner.closer = copy::close;
            return copy;
        }
    }
}
