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
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Compiles the tutorial's project, runs it on files and on PostgreSQL, and replays the requests, the query and the
 * change that its page shows.
 */
@Slow
class TutorialTest {
    private static final Path PAGE = Path.of("../docs/guide/tutorial.md");
    private static final Path PROJECT = Path.of("../docs/tutorial");
    private static final Path WALLET = PROJECT.resolve("src/main/java/wallets/Wallet.java");

    /** The classes of the project as it is in the repository. */
    @TempDir
    static Path firstRelease;

    @TempDir
    Path folder;

    private final List<ConfigurableApplicationContext> instances = new ArrayList<>();
    private final List<URLClassLoader> loaders = new ArrayList<>();

    @BeforeAll
    static void compileTheProject() throws IOException {
        assertThat(compile(Files.readString(WALLET), firstRelease)).isEmpty();
    }

    @AfterEach
    void closeEverything() throws IOException {
        stopAll();
        for (var loader : loaders) {
            loader.close();
        }
    }

    @Test
    void theServiceRespondsAsThePageShowsOnFilesAndAfterARestart() throws Exception {
        var journal = "--casty.journal=" + folder;

        instances.add(start(firstRelease, journal));
        replay(steps(1, 10));
        stopAll();

        instances.add(start(firstRelease, journal));
        replay(steps(11, 11));
    }

    @Test
    void theSchemaGateStopsTheRenameWithTheErrorThatThePageShows() throws IOException {
        var shown = matches("(?s)```text\n(.*?)```", steps(14, 14)).getFirst().group(1);

        assertThat(compile(renamed(), folder))
                .contains("error: ")
                .contains(shown.lines().toList());
    }

    @Test
    void theServiceRespondsAsThePageShowsOnPostgresInAClusterAndDuringADeployment() throws Exception {
        assumeTrue(
                PostgresServer.isInstalled() || "required".equals(System.getProperty("casty.test.postgres")),
                PostgresServer.MISSING);
        assertThat(compile(withFix(renamed()), folder)).isEmpty();
        try (var database = PostgresServer.start()) {
            try {
                deploy(database, folder);
            } finally {
                stopAll();
            }
        }
    }

    private void deploy(PostgresServer database, Path secondRelease) throws Exception {
        var profile = "--spring.profiles.active=postgres";
        var url = "--casty.postgres.url=" + database.url();
        String[] clustered = {profile, url, "--casty.cluster.enabled=true", "--casty.cluster.port=0"};
        var balances = matches("(?m)^SELECT .*", steps(12, 12)).getFirst().group();
        var aloneAndClustered = steps(13, 13).split("CASTY_CLUSTER_ENABLED", 2);

        instances.add(start(firstRelease, profile, url));
        replay(steps(12, 12));
        assertThat(sql(database, balances))
                .isEqualTo(matches("(?m)^ (\\S+) +\\| +(\\d+)$", steps(12, 12)).stream()
                        .map(row -> row.group(1) + " | " + row.group(2))
                        .toList());

        sql(database, "ALTER TABLE casty_actor ADD CONSTRAINT frozen CHECK (key <> '/wallet-cafe')");
        replay(aloneAndClustered[0]);
        stopAll();
        assertThat(sql(database, balances))
                .as("while the constraint keeps the shop's credit pending")
                .containsExactly("wallet-ada | 2500", "wallet-bob | 2000");
        sql(database, "ALTER TABLE casty_actor DROP CONSTRAINT frozen");

        while (instances.size() < 3) {
            instances.add(start(firstRelease, clustered));
        }
        replay(aloneAndClustered[1]);

        instances.removeFirst().close();
        instances.addFirst(start(secondRelease, clustered));
        replay(steps(14, 14));
        assertThat(sql(database, balances))
                .containsExactly("wallet-ada | 2400", "wallet-bob | 1000", "wallet-cafe | 500", "wallet-eve | 1100");
    }

    /** Returns the text of the page's steps from {@code first} to {@code last}, inclusive. */
    private static String steps(int first, int last) throws IOException {
        var page = Files.readString(PAGE);
        int end = page.indexOf("\n## ", page.indexOf("\n## " + last + ". ") + 1);
        return page.substring(page.indexOf("\n## " + first + ". "), end);
    }

    private static String renamed() throws IOException {
        return Files.readString(WALLET).replaceAll("\\bbalance\\b", "balanceInCents");
    }

    /** Applies the page's diff, which adds an import and an annotation. */
    private static String withFix(String wallet) throws IOException {
        var diff = matches("```diff\n\\+(.*\n)\n\\+(.*\n) (.*\n)```", steps(14, 14))
                .getFirst();
        return wallet.replaceFirst("(?m)^import ", diff.group(1) + "import ")
                .replace(diff.group(3), diff.group(2) + diff.group(3));
    }

    /** Compiles the project with this source of the wallet and the options of its POM, and returns javac's output. */
    private static String compile(String wallet, Path classes) throws IOException {
        var classPath = System.getProperty("java.class.path");
        var arguments = new ArrayList<>(
                List.of("-parameters", "-d", classes.toString(), "-cp", classPath, "-processorpath", classPath));
        arguments.add("-Acasty.schema=" + PROJECT.resolve("casty.schema"));
        for (var option : matches("<arg>(.*)</arg>", Files.readString(PROJECT.resolve("pom.xml")))) {
            arguments.add(option.group(1).replace("${casty.schema.update}", "false"));
        }
        arguments.add(Files.writeString(classes.resolve("Wallet.java"), wallet).toString());
        try (var files = Files.walk(PROJECT.resolve("src"))) {
            files.filter(file -> file.toString().endsWith(".java") && !file.equals(WALLET))
                    .forEach(file -> arguments.add(file.toString()));
        }
        var output = new ByteArrayOutputStream();
        ToolProvider.getSystemJavaCompiler().run(null, output, output, arguments.toArray(String[]::new));
        return output.toString(StandardCharsets.UTF_8);
    }

    private ConfigurableApplicationContext start(Path classes, String... settings) throws Exception {
        var thread = Thread.currentThread();
        var original = thread.getContextClassLoader();
        var classPath = new URL[] {
            classes.toUri().toURL(),
            PROJECT.resolve("src/main/resources").toUri().toURL()
        };
        var loader = new URLClassLoader(classPath, original);
        loaders.add(loader);
        var arguments = Stream.concat(Stream.of("--server.port=0"), Stream.of(settings));
        thread.setContextClassLoader(loader);
        try {
            return SpringApplication.run(
                    loader.loadClass("wallets.WalletApplication"), arguments.toArray(String[]::new));
        } finally {
            thread.setContextClassLoader(original);
        }
    }

    private void stopAll() {
        instances.forEach(ConfigurableApplicationContext::close);
        instances.clear();
    }

    /** Sends each curl command of the text. The port 8080 stands for the first instance, 8081 for the second. */
    private void replay(String text) throws Exception {
        var commands = matches(
                "(?m)^\\$ curl (-X POST )?(?:-H 'Idempotency-Key: (\\w+)' )?'localhost:808(\\d)(.*)'\\n(.*)", text);
        assertThat(commands).hasSameSizeAs(matches("(?m)^\\$ ", text));
        try (var client = HttpClient.newHttpClient()) {
            for (var command : commands) {
                var instance = instances.get(Integer.parseInt(command.group(3)));
                var port = instance.getEnvironment().getRequiredProperty("local.server.port");
                var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + command.group(4)));
                if (command.group(2) != null) {
                    request.header("Idempotency-Key", command.group(2));
                }
                if (command.group(1) == null) {
                    // A payment's credit arrives asynchronously.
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
        assertThat(response.body()).as(command.group(4)).isEqualTo(command.group(5));
    }

    private static List<String> sql(PostgresServer database, String text) throws SQLException {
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

    private static List<MatchResult> matches(String pattern, String text) {
        var matches = Pattern.compile(pattern).matcher(text).results().toList();
        assertThat(matches).as("matches of %s", pattern).isNotEmpty();
        return matches;
    }
}
