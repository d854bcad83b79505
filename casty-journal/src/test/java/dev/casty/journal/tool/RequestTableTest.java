package dev.casty.journal.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.Slow;
import dev.casty.journal.FileJournal;
import dev.casty.journal.Journal;
import dev.casty.runtime.durable.inspection.OfflineRequests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No command loses the ids in the table of requests without saying so. */
@Slow
class RequestTableTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Actor
    @Durable
    @Keyed("till")
    @Prefix("Till")
    static final class Till {
        record Sell() {}

        record Close() {}

        final String name;
        int sales;

        Till(String name) {
            this.name = name;
        }

        @On
        int sell(Sell order) {
            return ++sales;
        }

        @On
        void close(Close order, TillContext ctx) {
            ctx.deleteState();
        }
    }

    @TempDir
    Path directory;

    private final String url = TestServer.url();

    /** Leaves two ids each of an actor with a state, of one with a tombstone and of one without either. */
    @BeforeEach
    void sell() throws SQLException {
        try (var system = start(TestServer.journal(url))) {
            for (var name : List.of("open", "closed", "gone")) {
                assertThat(sell(system, name, "first")).isOne();
                assertThat(sell(system, name, "sécond")).isEqualTo(2);
            }
            TillRef.of(system, "closed").ask(new Till.Close());
        }
        sql(url, "DELETE FROM casty_actor WHERE key = '/till-gone'");
        assertThat(sql(url, "SELECT count(*) FROM casty_request")).isEqualTo("6");
    }

    private static ActorSystem start(Journal journal) {
        return ActorSystem.builder().askTimeout(TIMEOUT).journal(journal).build();
    }

    private static ActorSystem startNode(String url) {
        return ClusterSystem.start(CopyClusterTest.config()
                .port(0)
                .journal(TestServer.journal(url))
                .build());
    }

    private static int sell(ActorSystem system, String till, String id) {
        return TillRef.of(system, till).once(id).ask(new Till.Sell());
    }

    private static void assertThatAllIdsAreKnown(ActorSystem started) {
        try (var system = started) {
            assertThat(List.of(
                            sell(system, "open", "sécond"), sell(system, "open", "first"), sell(system, "open", "new")))
                    .containsExactly(2, 1, 3);
            for (var each : List.of("closed", "gone")) {
                assertThat(List.of(
                                sell(system, each, "sécond"), sell(system, each, "new"), sell(system, each, "sécond")))
                        .containsExactly(2, 1, 2);
            }
        }
    }

    /** Runs a statement on the tables of a URL, and returns its first value. */
    private static String sql(String url, String sql) throws SQLException {
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            if (!statement.execute(sql.replace("casty_", url.substring(url.lastIndexOf('=') + 1)))) {
                return "";
            }
            var rows = statement.getResultSet();
            return rows.next() ? rows.getString(1) : "";
        }
    }

    private String run(Object... args) {
        var run = Run.of(directory, Stream.of(args).map(Object::toString).toArray(String[]::new));
        assertThat(run.status()).as(run.err()).isZero();
        return run.out();
    }

    @Test
    void aCopyIntoFilesMovesTheIdsIntoStatesAndTombstones() {
        run("copy", url, directory.resolve("files"));

        assertThatAllIdsAreKnown(start(FileJournal.at(directory.resolve("files"))));
    }

    @Test
    void theIdsSurviveCopiesIntoAClustersTablesAndBack() throws SQLException {
        var current = TestServer.url();
        var files = directory.resolve("files");

        run("copy", url, current, "--cluster");
        run("copy", current, files, "--alone");

        assertThat(sql(current, "SELECT count(*) FROM casty_request")).isEqualTo("6");
        assertThatAllIdsAreKnown(startNode(current));
        assertThatAllIdsAreKnown(start(FileJournal.at(files)));
    }

    @Test
    void anActorWithMoreIdsThanAStateKeepsIsNamed() throws SQLException {
        sql(url, """
            INSERT INTO casty_request
            SELECT (left(hash::text, 24) || lpad(n::text, 12, '0'))::uuid, now(), actor, n, message, fingerprint, reply
            FROM casty_request, generate_series(1, 9999) n WHERE actor = '/till-open' AND id = 'first'
            """);
        var files = directory.resolve("files");

        assertThat(Run.of(directory, "copy", url, files.toString()).err())
                .contains("nothing was copied", "1 actor with more than 10,000 request ids", "/till-open", "--yes");
        assertThat(run("export", url, "/till-open", directory.resolve("state.txt")))
                .contains("doesn't include the oldest 1 of the actor's 10,001 request ids");

        assertThat(run("copy", url, files, "--yes")).contains("would keep only the newest");
        assertThatAllIdsAreKnown(start(FileJournal.at(files)));
    }

    @Test
    void aStateWhoseRowsHaveExpiredNoLongerNeedsTheTable() throws SQLException {
        sql(url, "TRUNCATE casty_request");

        run("copy", url, directory.resolve("files"));

        try (var system = start(FileJournal.at(directory.resolve("files")))) {
            assertThat(sell(system, "open", "new")).isEqualTo(3);
        }
    }

    @Test
    void tablesWithTheIdsOfOtherActorsAreNotEmpty() throws SQLException {
        sql(url, "DELETE FROM casty_actor");

        assertThat(Run.of(directory, "copy", url, url).err()).contains("already has /till-");
    }

    @Test
    void anExportHasTheIdsAndShowListsThem() throws IOException {
        var file = directory.resolve("state.txt");
        var files = Files.createDirectory(directory.resolve("files"));

        run("export", url, "/till-open", file);
        run("import", files, file);

        try (var system = start(FileJournal.at(files))) {
            assertThat(sell(system, "open", "first")).isOne();
        }
        assertThat(List.of(
                        run("show", url, "/till-open"),
                        run("show", url, "/till-closed"),
                        run("show", url, "/till-gone")))
                .allSatisfy(each -> assertThat(each)
                        .contains("in the table of requests: 2 ids")
                        .containsPattern("id:first: \\S+Sell, done, until"));
    }

    @Test
    void anImportForgetsTheIdsOfTheRequestsThatItUndoes() {
        var file = directory.resolve("state.txt");
        run("export", url, "/till-open", file);
        try (var system = start(TestServer.journal(url))) {
            assertThat(List.of(sell(system, "open", "third"), sell(system, "open", "fourth")))
                    .containsExactly(3, 4);
        }

        assertThat(run("import", url, file, "--yes")).contains("Its request ids were reset too");

        try (var system = start(TestServer.journal(url))) {
            assertThat(List.of(
                            sell(system, "open", "first"),
                            sell(system, "open", "fourth"),
                            sell(system, "closed", "sécond")))
                    .containsExactly(1, 3, 2);
        }
    }

    @Test
    void anImportKeepsTheOldIdsThatTheExportHasLeftOut() throws SQLException {
        try (var system = start(TestServer.journal(url))) {
            var till = TillRef.of(system, "open");
            IntStream.range(0, OfflineRequests.MAX_IDS)
                    .mapToObj(each -> till.once("id-" + each).askAsync(new Till.Sell()))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        var file = directory.resolve("state.txt");
        assertThat(run("export", url, "/till-open", file)).contains("doesn't include the oldest 2");
        try (var system = start(TestServer.journal(url))) {
            sell(system, "open", "undone");
        }

        run("import", url, file, "--yes");

        assertThat(sql(
                        url,
                        "SELECT string_agg(id, ' ') FROM casty_request WHERE actor = '/till-open' AND id IN"
                                + " ('first', 'undone')"))
                .isEqualTo("first");
    }

    @Test
    void aDeletionKeepsTheIdsAndOnlyAPurgeDiscardsThem() throws SQLException {
        assertThat(run("delete", url, "/till-open", "--yes")).contains("keeps its 2 ids");
        assertThat(Run.of(directory, "delete", url, "/till-gone", "--yes").err())
                .contains("keeps its 2 ids");

        assertThat(run("delete", url, "/till-closed", "--yes", "--purge")).contains("deleted 2 request ids");
        assertThat(run("delete", url, "/till-gone", "--yes", "--purge")).contains("deleted 2 request ids");

        assertThat(sql(url, "SELECT string_agg(actor, ' ') FROM casty_request")).isEqualTo("/till-open /till-open");
    }
}
