package dev.casty.tests.stored;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.testkit.postgres.PostgresServer;
import dev.casty.tests.fixtures.TestSchema;
import dev.casty.tests.stored.reader.Sql;
import dev.casty.tests.stored.reader.Tool;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The data of every release opens whole, and its pending work completes. */
@Execution(ExecutionMode.CONCURRENT)
class StoredDataTest {
    private static PostgresServer server;

    @TempDir
    Path folder;

    @AfterAll
    static void stopServer() {
        if (server != null) {
            server.close();
        }
    }

    @ParameterizedTest
    @FieldSource("dev.casty.tests.stored.Release#ALL")
    void filesOpenWhole(Release release) throws Exception {
        release.assumeTurn();
        var journals = new TreeMap<String, String>();
        for (var name : release.names(Archives.FILES)) {
            journals.put(name, Archives.unpack(release.data(), name, folder));
        }

        checkOnRecordedPorts(release, "files", journals);
    }

    @ParameterizedTest
    @MethodSource("releasesWithTables")
    void tablesOpenWhole(Release release) throws Exception {
        release.assumeTurn();
        var journals = new TreeMap<String, String>();
        for (var name : release.names(Archives.TABLES)) {
            journals.put(name, Archives.restore(release.data(), name, server()));
        }

        checkOnRecordedPorts(release, "tables", journals);
    }

    @Test
    void changedClassesReadTheStoredValues() throws Exception {
        var release = Release.of("50145d3");
        release.assumeTurn();
        var sources = release.sources("later");
        var original = release.sources("src");
        List.of("reader/Opened.java", "reader/Text.java").forEach(each -> sources.put(each, original.get(each)));
        var program = Programs.jvm(Programs.compile(sources).requireSuccess().folder(), "later.ReadLater");
        var journals = Map.of("values", Archives.unpack(release.data(), "values", folder));

        program.run(Programs.arguments("read", release.data(), journals)).requireSuccess();
    }

    @Test
    void filesAreCopiedToTablesWhole() throws Exception {
        var release = Release.of("4e69c452");
        release.assumeTurn();
        var url = Archives.newDatabase(server());

        Tool.run("copy", Archives.unpack(release.data(), "killed", folder), Archives.uri(url));

        check(release, Map.of("killed", url));
    }

    @Test
    void aMissingRequestIdFailsTheCheck() throws Exception {
        var release = Release.of("4589e09d");
        var name = "defaults-3-tables-killed";
        var url = Archives.restore(release.data(), name, server());

        assertThat(new Sql(url).run("DELETE FROM casty_request WHERE id = 'deposit 7' RETURNING id"))
                .hasSize(1);

        var exit = Programs.run(release, "read", Map.of(name, url));
        assertThat(exit.status()).isEqualTo(1);
        assertThat(exit.output()).contains("the reply to deposit 7: expected 128, found 317");
    }

    @Test
    void everyFolderIsARelease() throws IOException {
        try (var folders = Files.list(Path.of("releases").toAbsolutePath())) {
            assertThat(folders)
                    .containsExactlyInAnyOrderElementsOf(
                            Release.ALL.stream().map(Release::folder).toList());
        }
    }

    static List<Release> releasesWithTables() throws IOException {
        var releases = new ArrayList<Release>();
        for (var each : Release.ALL) {
            if (!each.names(Archives.TABLES).isEmpty()) {
                releases.add(each);
            }
        }
        return releases;
    }

    private static synchronized PostgresServer server() {
        TestSchema.assumeInstalled();
        if (server == null) {
            server = PostgresServer.start("max_connections=300");
        }
        return server;
    }

    /** Each stored cluster has ports of its own, but another build on this machine may be reading the same one. */
    private static void checkOnRecordedPorts(Release release, String kind, Map<String, String> journals)
            throws Exception {
        var lock = Path.of(System.getProperty("java.io.tmpdir"), "casty-stored-" + release + "-" + kind + ".lock");
        try (var file = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                var _ = file.lock()) {
            check(release, journals);
        }
    }

    private static void check(Release release, Map<String, String> journals) throws Exception {
        assertThat(journals).isNotEmpty();
        for (var pass : release.passes()) {
            var output = Programs.run(release, pass, journals).requireSuccess();
            System.out.println(release + "\n" + output);
        }
    }
}
