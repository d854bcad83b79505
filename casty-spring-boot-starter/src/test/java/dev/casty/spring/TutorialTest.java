package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.casty.depth.Slow;
import dev.casty.testkit.postgres.PostgresServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;

/**
 * Compiles the tutorial's project, runs it against PostgreSQL, and replays the requests and the query that its page
 * shows.
 */
@Slow
class TutorialTest {
    private static final Path PAGE = Path.of("../docs/guide/tutorial.md");
    private static final Path PROJECT = Path.of("../docs/tutorial");

    @TempDir
    Path classes;

    @Test
    void theServiceRespondsAsThePageShowsBeforeAndAfterARestart() throws Exception {
        assumeTrue(
                PostgresServer.isInstalled() || "required".equals(System.getProperty("casty.test.postgres")),
                PostgresServer.MISSING);
        var page = Files.readString(PAGE);
        int restart = page.indexOf("kill -9");
        compile();

        var thread = Thread.currentThread();
        var original = thread.getContextClassLoader();
        var classPath = new URL[] {
            classes.toUri().toURL(),
            PROJECT.resolve("src/main/resources").toUri().toURL()
        };
        try (var database = PostgresServer.start();
                var loader = new URLClassLoader(classPath, original)) {
            thread.setContextClassLoader(loader);
            var application = loader.loadClass("wallets.WalletApplication");

            replay(page.substring(0, restart), application, database);
            replay(page.substring(restart), application, database);

            assertThat(query(
                            database, matches("(?m)^SELECT .*", page).getFirst().group()))
                    .isEqualTo(matches("(?m)^ (\\w+) +\\| (\\d+)$", page).stream()
                            .map(row -> row.group(1) + " | " + row.group(2))
                            .toList());
        } finally {
            thread.setContextClassLoader(original);
        }
    }

    private void compile() throws IOException {
        var classPath = System.getProperty("java.class.path");
        var arguments = new ArrayList<>(
                List.of("-parameters", "-d", classes.toString(), "-cp", classPath, "-processorpath", classPath));
        try (var files = Files.list(PROJECT.resolve("src/main/java/wallets"))) {
            files.forEach(file -> arguments.add(file.toString()));
        }
        var output = new ByteArrayOutputStream();

        int status = ToolProvider.getSystemJavaCompiler().run(null, output, output, arguments.toArray(String[]::new));

        assertThat(status).as(output.toString(StandardCharsets.UTF_8)).isZero();
    }

    /** Starts the service, sends each curl command of the text, and stops the service. */
    private static void replay(String text, Class<?> application, PostgresServer database) throws Exception {
        try (var context = SpringApplication.run(
                        application,
                        "--server.address=127.0.0.1",
                        "--server.port=0",
                        "--casty.postgres.url=" + database.url());
                var client = HttpClient.newHttpClient()) {
            var base = "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port");
            var commands = matches("(?m)^\\$ curl (-X POST )?'localhost:8080(.*)'\\n(.*)", text);
            assertThat(commands).hasSameSizeAs(matches("(?m)^\\$ ", text));
            for (var command : commands) {
                var request = HttpRequest.newBuilder(URI.create(base + command.group(2)));
                if (command.group(1) == null) {
                    // A transfer's credit arrives asynchronously.
                    await().atMost(Duration.ofMinutes(1))
                            .pollDelay(Duration.ZERO)
                            .untilAsserted(() -> expect(client, request, command));
                } else {
                    expect(client, request.POST(HttpRequest.BodyPublishers.noBody()), command);
                }
            }
        }
    }

    private static void expect(HttpClient client, HttpRequest.Builder request, MatchResult command) throws Exception {
        var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.body()).as(command.group(2)).isEqualTo(command.group(3));
    }

    private static List<String> query(PostgresServer database, String sql) throws SQLException {
        try (var connection = DriverManager.getConnection(database.url());
                var statement = connection.createStatement();
                var result = statement.executeQuery(sql)) {
            var rows = new ArrayList<String>();
            while (result.next()) {
                rows.add(result.getString(1) + " | " + result.getString(2));
            }
            return rows;
        }
    }

    private static List<MatchResult> matches(String pattern, String text) {
        var matches = Pattern.compile(pattern).matcher(text).results().toList();
        assertThat(matches).as("matches of %s in %s", pattern, PAGE).isNotEmpty();
        return matches;
    }
}
