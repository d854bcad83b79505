package dev.casty.postgres;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.postgres.PostgresServer;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The database shared by tests that inject no faults: the one at {@code -Dcasty.test.postgres.url}, or a temporary
 * server. If neither is available, tests are skipped, or fail with {@code -Dcasty.test.postgres=required}.
 */
final class TestDatabase {
    private static final AtomicInteger JOURNALS = new AtomicInteger();

    private TestDatabase() {}

    /** Started lazily, and stopped when the JVM exits. */
    private static final class Shared {
        private static final String URL = url();

        private static String url() {
            var given = System.getProperty("casty.test.postgres.url");
            if (given != null) {
                return given;
            }
            var settings = Depth.isBeforeRelease() || Boolean.getBoolean("casty.test.postgres.unusual")
                    ? UnusualSettings.select(Seeds.first())
                    : new String[0];
            var server = PostgresServer.start(settings);
            Runtime.getRuntime().addShutdownHook(new Thread(server::close));
            return server.url();
        }
    }

    /** Skips the test if no server can be started. */
    static void assumeInstalled() {
        boolean runs = PostgresServer.isInstalled() || "required".equals(System.getProperty("casty.test.postgres"));
        if (!runs) {
            System.err.println("skipped: " + PostgresServer.MISSING);
        }
        assumeTrue(runs, PostgresServer.MISSING);
    }

    static String url() {
        if (System.getProperty("casty.test.postgres.url") == null) {
            assumeInstalled();
        }
        return Shared.URL;
    }

    /** Returns an unused schema name. */
    static String schema() {
        return "casty_" + ProcessHandle.current().pid() + "_" + JOURNALS.incrementAndGet();
    }

    /** Returns an empty journal. */
    static PostgresJournal journal() {
        return PostgresJournal.at(url()).schema(schema());
    }
}
