package dev.casty.journal.tool;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.casty.postgres.PostgresJournal;
import dev.casty.testkit.postgres.PostgresServer;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The PostgreSQL server that these tests share. Without PostgreSQL they are skipped, unless
 * {@code -Dcasty.test.postgres=required} makes them fail.
 */
final class TestServer {
    private static final AtomicInteger JOURNALS = new AtomicInteger();

    private TestServer() {}

    private static final class Started {
        private static final PostgresServer SERVER = start();

        private static PostgresServer start() {
            var server = PostgresServer.start();
            Runtime.getRuntime().addShutdownHook(new Thread(server::close));
            return server;
        }
    }

    /** Returns the URL of unused tables, in the form that the tool accepts. */
    static String url() {
        boolean runs = PostgresServer.isInstalled() || "required".equals(System.getProperty("casty.test.postgres"));
        assumeTrue(runs, PostgresServer.MISSING);
        return Started.SERVER.url() + "&prefix=test_" + JOURNALS.incrementAndGet() + "_";
    }

    /** Waits until some session is blocked on a lock. */
    static void awaitLock() throws SQLException, InterruptedException {
        try (var connection = DriverManager.getConnection(Started.SERVER.url());
                var statement = connection.createStatement()) {
            while (true) {
                try (var found = statement.executeQuery("SELECT count(*) FROM pg_locks WHERE NOT granted")) {
                    found.next();
                    if (found.getInt(1) > 0) {
                        return;
                    }
                }
                Thread.sleep(10);
            }
        }
    }

    /** Returns the journal at such a URL, for an actor system. */
    static PostgresJournal journal(String url) {
        int at = url.indexOf("&prefix=");
        return PostgresJournal.at(url.substring(0, at)).prefix(url.substring(at + "&prefix=".length()));
    }
}
