package dev.casty.spring.database;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import dev.casty.postgres.PostgresJournal;
import java.time.Duration;
import java.util.Properties;
import javax.sql.DataSource;

/** A second HikariCP pool with the settings and the current credentials of the application's. Loaded only if HikariCP is present. */
final class HikariCopy extends HikariDataSource {
    /** More than the journal ever wants. It bounds its connections itself, and a full pool would block it for 30 s. */
    private static final int MAX_CONNECTIONS = 100;

    /** The shortest that HikariCP allows. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

    private final HikariDataSource original;

    private HikariCopy(HikariDataSource original) {
        this.original = original;
        original.copyStateTo(this);
        setPoolName("casty-journal");
        setMaximumPoolSize(MAX_CONNECTIONS);
        setMinimumIdle(0);
        setIdleTimeout(IDLE_TIMEOUT.toMillis());
        setLeakDetectionThreshold(0);
    }

    /** Returns a copy, or the data source itself if it can't be copied. */
    static DataSource of(DataSource application) {
        // A subclass may connect in a way that its settings don't describe.
        return application.getClass() == HikariDataSource.class
                ? new HikariCopy((HikariDataSource) application)
                : application;
    }

    static void limit(DataSource copy, int maxConnections) {
        ((HikariCopy) copy).setMaximumPoolSize(maxConnections);
    }

    static void close(DataSource copy) {
        ((HikariCopy) copy).close();
    }

    /** The pool calls this for each new connection, so it follows a password that is rotated at run time. */
    @Override
    public Credentials getCredentials() {
        return original.getCredentials();
    }

    /** Returns a new object, because the copy shares the stored one with the original. */
    @Override
    public Properties getDataSourceProperties() {
        var properties = new Properties();
        var url = getJdbcUrl();
        if (url != null && url.startsWith("jdbc:postgresql:") && getDataSourceClassName() == null) {
            properties.putAll(PostgresJournal.driverDefaults(url));
        }
        properties.putAll(super.getDataSourceProperties());
        return properties;
    }
}
