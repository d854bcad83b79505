package dev.casty.postgres.journal;

import dev.casty.journal.Journal;
import dev.casty.journal.JournalException;
import dev.casty.postgres.database.Connector;
import dev.casty.postgres.database.DataSources;
import dev.casty.postgres.database.Database;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.database.Tables;
import dev.casty.postgres.journal.lease.WriterLease;
import dev.casty.postgres.journal.request.RequestPages;
import dev.casty.postgres.migration.TableUpgrade;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Access to the tables for the command-line tool, which reads a snapshot of them or fills them. They are named by a
 * {@code psql} or JDBC URL, with the optional parameters {@code schema} and {@code prefix}. Every method but
 * {@link #upgrade} refuses tables of an older version, and names the command that upgrades them.
 */
public final class StateTables {
    /** Generous, because some statements scan a whole table. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private static final Duration LEASE = Duration.ofSeconds(10);
    private static final String DRIVER = "jdbc:";
    private static final List<String> SCHEMES = List.of("postgresql:", "postgres:");

    private final Database database;
    private final String location;

    private StateTables(Database database, String location) {
        this.database = database;
        this.location = location;
    }

    /** Returns whether the string is a PostgreSQL URL. */
    public static boolean isUrl(String text) {
        return SCHEMES.stream().anyMatch(each -> text.startsWith(each) || text.startsWith(DRIVER + each));
    }

    /**
     * Parses a URL. The password must come from {@code PGPASSWORD} or the password file, because other users can see a
     * command line.
     *
     * @param environment the environment variables
     * @throws IllegalArgumentException if the URL is invalid or contains a password
     */
    public static StateTables at(String url, Map<String, String> environment) {
        var uri = uri(url);
        var parameters = new ArrayList<String>();
        var tableParameters = new HashMap<>(Map.of("schema", "", "prefix", "casty_"));
        var query = uri.getRawQuery() == null ? "" : uri.getRawQuery();
        var user = uri.getRawUserInfo();
        if (query.contains("password=") || (user != null && user.contains(":"))) {
            throw new IllegalArgumentException(
                    "the URL must not contain a password, because other users can see it in the"
                            + " process list. Set PGPASSWORD, or add the password to ~/.pgpass");
        }
        for (var each : query.isEmpty() ? new String[0] : query.split("&", -1)) {
            var parts = each.split("=", 2);
            if (parts.length == 2 && tableParameters.containsKey(parts[0])) {
                tableParameters.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
            } else {
                parameters.add(each);
            }
        }
        if (user != null) {
            parameters.add("user=" + user);
        }
        var tables = Tables.configured(
                tableParameters.getOrDefault("schema", ""), tableParameters.getOrDefault("prefix", ""));
        var address = uri.getRawAuthority() == null
                ? ""
                : uri.getRawAuthority().substring(user == null ? 0 : user.length() + 1);
        var path = uri.getRawPath() == null ? "" : uri.getRawPath();
        return new StateTables(
                new Database(source("//" + address + path, parameters, environment), tables, TIMEOUT),
                tables.describe() + " in " + address + path);
    }

    private static URI uri(String url) {
        var plain = url.startsWith(DRIVER) ? url.substring(DRIVER.length()) : url;
        try {
            var uri = new URI(plain);
            if (!uri.isOpaque()) {
                return uri;
            }
        } catch (URISyntaxException _) {
            // Its message contains the URL, which may include a password.
        }
        throw new IllegalArgumentException("the database URL must have the form postgresql://user@host:5432/database");
    }

    private static DataSource source(String address, List<String> parameters, Map<String, String> environment) {
        addMissing(parameters, "user", environment.get("PGUSER"));
        addMissing(parameters, "ApplicationName", "casty-journal");
        var source = DataSources.of("jdbc:postgresql:" + address + "?" + String.join("&", parameters));
        var password = environment.get("PGPASSWORD");
        if (password != null) {
            source.setPassword(password);
        }
        return source;
    }

    private static void addMissing(List<String> parameters, String name, @Nullable String value) {
        if (value != null && parameters.stream().noneMatch(each -> each.startsWith(name + "="))) {
            parameters.add(name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8));
        }
    }

    /** Returns whether the tables exist. */
    public boolean exist() {
        return TableSnapshot.exist(database, location);
    }

    /** Returns the journal, for exclusive use. */
    public Journal journal() {
        return () -> PostgresLog.open(database, new OpenOptions(LEASE, false, true, 1, true, false));
    }

    /**
     * Opens a snapshot of the tables, which doesn't block writers.
     *
     * @throws JournalException if the tables don't exist or can't be read
     */
    public TableSnapshot read() {
        return TableSnapshot.open(database, location);
    }

    /**
     * Begins to fill the tables, and creates them if necessary.
     *
     * @throws JournalException if another process is writing to them
     */
    public TableImport fill() {
        return TableImport.begin(database, LEASE);
    }

    /**
     * Deletes the rows of an actor's requests, so that repetitions are handled as new requests.
     *
     * @param afterMillis keeps the rows that expire by this time
     * @throws JournalException if another process is writing to the tables
     */
    public void deleteRequests(String key, long afterMillis) {
        try (var connection = database.connect(Purposes.REQUEST_DELETION, Connector.Step.NONE)) {
            var session = WriterLease.acquireExclusive(connection, LEASE);
            try {
                RequestPages.delete(connection, key, afterMillis);
            } finally {
                session.releaseLease();
            }
        } catch (SQLException e) {
            throw new JournalException(
                    "the request ids of " + key + " can't be deleted: " + SqlErrorKind.describe(e)
                            + ". A retry is safe",
                    e);
        }
    }

    /** Upgrades the tables, and returns false if they don't need that or don't exist. */
    public boolean upgrade() {
        return TableUpgrade.run(database, LEASE);
    }

    /** Returns the names and the address of the tables, without the user and the password. */
    @Override
    public String toString() {
        return location;
    }
}
