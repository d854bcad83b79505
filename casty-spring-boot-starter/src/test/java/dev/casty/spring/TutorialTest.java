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
import org.springframework.context.ConfigurableApplicationContext;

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
    void theServiceRespondsAsThePageShowsAfterARestartInAClusterAndAlone() throws Exception {
        assumeTrue(
                PostgresServer.isInstalled() || "required".equals(System.getProperty("casty.test.postgres")),
                PostgresServer.MISSING);
        var page = Files.readString(PAGE);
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
            follow(page, new Service(loader.loadClass("wallets.WalletApplication"), database));
        } finally {
            thread.setContextClassLoader(original);
        }
    }

    private static void follow(String page, Service service) throws Exception {
        int restart = page.indexOf("kill -9");
        int transfer = page.indexOf("## 9.");
        int cluster = page.indexOf("CASTY_CLUSTER_ENABLED");
        int alone = page.indexOf("## 10.");
        var balances = matches("(?m)^SELECT .*", page).getFirst().group();

        service.run(1, ports -> replay(page.substring(0, restart), ports));
        service.run(1, ports -> {
            replay(page.substring(restart, transfer), ports);
            assertThat(service.sql(balances))
                    .isEqualTo(matches("(?m)^ (\\w+) +\\| (\\d+)$", page).stream()
                            .map(row -> row.group(1) + " | " + row.group(2))
                            .toList());
            service.freeze("bob");
            replay(page.substring(transfer, cluster), ports);
        });
        assertThat(service.sql(balances)).as("with a pending credit").containsExactly("ada | 2500", "bob | 2000");

        service.freeze("eve");
        service.run(3, ports -> replay(page.substring(cluster, alone), ports));
        assertThat(service.sql(balances)).as("with a pending credit").containsExactly("ada | 2500", "bob | 1500");

        service.freeze("nobody");
        service.run(1, ports -> replay(page.substring(alone), ports));
        assertThat(service.sql(balances)).containsExactly("ada | 2500", "bob | 1500", "eve | 1000");
    }

    private interface Client {
        void use(List<String> ports) throws Exception;
    }

    private record Service(Class<?> application, PostgresServer database) {
        /** Starts instances, which form a cluster if there are several, lets a client use them, and stops them. */
        void run(int instances, Client client) throws Exception {
            var contexts = new ArrayList<ConfigurableApplicationContext>();
            try {
                while (contexts.size() < instances) {
                    contexts.add(start(instances > 1));
                }
                client.use(contexts.stream()
                        .map(each -> each.getEnvironment().getRequiredProperty("local.server.port"))
                        .toList());
            } finally {
                contexts.forEach(ConfigurableApplicationContext::close);
            }
        }

        private ConfigurableApplicationContext start(boolean isClustered) {
            var arguments = new ArrayList<>(
                    List.of("--server.address=127.0.0.1", "--server.port=0", "--casty.postgres.url=" + database.url()));
            if (isClustered) {
                arguments.addAll(List.of("--casty.cluster.enabled=true", "--casty.cluster.port=0"));
            }
            return SpringApplication.run(application, arguments.toArray(String[]::new));
        }

        /** Makes the database refuse the changes of one wallet, and of no other, so that a credit stays pending. */
        void freeze(String owner) throws SQLException {
            sql("ALTER TABLE casty_actor DROP CONSTRAINT IF EXISTS frozen,"
                    + " ADD CONSTRAINT frozen CHECK (key <> '/wallet-" + owner + "') NOT VALID");
        }

        List<String> sql(String text) throws SQLException {
            try (var connection = DriverManager.getConnection(database.url());
                    var statement = connection.createStatement()) {
                var rows = new ArrayList<String>();
                if (statement.execute(text)) {
                    for (var result = statement.getResultSet(); result.next(); ) {
                        rows.add(result.getString(1) + " | " + result.getString(2));
                    }
                }
                return rows;
            }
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

    /** Sends each curl command of the text. The port 8080 stands for the first instance, 8081 for the second. */
    private static void replay(String text, List<String> ports) throws Exception {
        try (var client = HttpClient.newHttpClient()) {
            var commands = matches("(?m)^\\$ curl (-X POST )?'localhost:808(\\d)(.*)'\\n(.*)", text);
            assertThat(commands).hasSameSizeAs(matches("(?m)^\\$ ", text));
            for (var command : commands) {
                var port = ports.get(Integer.parseInt(command.group(2)));
                var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + command.group(3)));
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
        assertThat(response.body()).as(command.group(3)).isEqualTo(command.group(4));
    }

    private static List<MatchResult> matches(String pattern, String text) {
        var matches = Pattern.compile(pattern).matcher(text).results().toList();
        assertThat(matches).as("matches of %s in %s", pattern, PAGE).isNotEmpty();
        return matches;
    }
}
