package dev.casty.tests.faults.replicas;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import dev.casty.postgres.PostgresJournal;
import dev.casty.testkit.postgres.PostgresServer;
import dev.casty.tests.faults.Faults;
import dev.casty.tests.faults.Pace;
import dev.casty.tests.fixtures.TestSchema;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Upgrades a cluster on old PostgreSQL tables from the previous release under load, and rolls it back. The first
 * upgraded node migrates the tables while the others use them. The histories of all clients must be linearizable, so no
 * write is lost or repeated and no stale state is served.
 */
@Rotating
@Slow
class TableRolloutTest {
    /** How long each mix of versions serves clients. */
    private static final Duration MIXED = Duration.ofSeconds(1);

    /** On loopback addresses, where the processes can reach the database. */
    private final Faults faults = new Faults(1, 3, Pace.LAN, Set.of(), Duration.ZERO, true);

    static IntStream tableVersions() {
        return IntStream.of(1, 3).limit(Depth.of(1, 1, 2));
    }

    @ParameterizedTest
    @MethodSource("tableVersions")
    void historiesAreLinearizableAcrossTheMigrationAndARollback(int version, @TempDir Path classes)
            throws IOException, InterruptedException {
        TestSchema.assumeInstalled();
        var released = ReleasedProgram.compile(classes);
        try (var server = PostgresServer.start()) {
            var tables = new TestSchema(server.url(), "public");
            apply(tables, "casty-postgres/V0.1__casty_actors.sql");
            if (version == 3) {
                apply(tables, "casty-upgrade/casty_version_3.sql");
            }
            Faults.Factory<ReplicaRun> factory = (lab, logs, nodes, pace) -> new ReplicaRun(lab, logs, nodes, pace)
                    .database(server.url())
                    .version(released);

            faults.play(factory, (_, run) -> {
                assertThat(number(tables, "SELECT max(version) FROM casty_version"))
                        .isEqualTo(version);
                rollOut(run, released, tables);
            });
        }
    }

    private static void rollOut(ReplicaRun run, String released, TestSchema tables) {
        run.version(System.getProperty("java.class.path"));
        System.out.println("upgraded: " + run.rollingRestart(MIXED));
        assertThat(number(tables, "SELECT max(version) FROM casty_version")).isEqualTo(4);
        assertThat(number(tables, "SELECT count(tail) FROM casty_actor WHERE key LIKE '%/book-%'"))
                .isPositive();

        System.out.println("rolled back: " + run.version(released).rollingRestart(MIXED));
    }

    private static void apply(TestSchema tables, String script) throws IOException {
        try (var in = PostgresJournal.class.getResourceAsStream("/db/" + script)) {
            tables.execute(new String(in.readAllBytes(), UTF_8));
        }
    }

    private static int number(TestSchema tables, String query) {
        return Integer.parseInt(tables.strings(query).getFirst());
    }
}
