package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.Slow;
import dev.casty.journal.FileJournal;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import dev.casty.postgres.PostgresJournal;
import dev.casty.testkit.postgres.PostgresServer;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** A value with an unresolved placeholder, quotes or whitespace fails startup by name, unless that would break a working application. */
@ExtendWith(OutputCaptureExtension.class)
class LiteralValuesTest {
    private static final String ID = "${CASTY_TEST_UNSET}";

    private final ApplicationContextRunner contexts = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    CastyAutoConfiguration.class, PostgresAutoConfiguration.class, OutboxAutoConfiguration.class));
    private final ApplicationContextRunner nodes = contexts.withPropertyValues(
            "casty.cluster.enabled=true", "casty.cluster.network=local", "casty.cluster.port=0");

    @TempDir
    Path folder;

    /** Unlike {@code withPropertyValues}, this keeps whitespace. */
    private static ApplicationContextInitializer<ConfigurableApplicationContext> set(String name, String value) {
        return context -> context.getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource(name, Map.of(name, value)));
    }

    private static void assertRejected(ApplicationContextRunner runner, String name, String value) {
        runner.withInitializer(set(name, value))
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .isInstanceOfSatisfying(
                                InvalidConfigurationPropertyValueException.class,
                                e -> assertThat(e.getName()).isEqualTo(name)));
    }

    private static void assertStarts(ApplicationContextRunner runner, String name, String value) {
        runner.withInitializer(set(name, value))
                .run(context -> assertThat(context).hasSingleBean(ActorSystem.class));
    }

    private static ClusterSystem startNode(Journal journal) {
        return ClusterSystem.start(
                ClusterConfig.local().clusterId(ID).port(0).journal(journal).build());
    }

    @Test
    void aNewJournalIsNotCreatedUnderAPlaceholder() {
        assertRejected(contexts, "casty.journal", folder + "/" + ID + "/states");
        assertRejected(nodes, "casty.journal", folder + "/" + ID + "/states");

        assertThat(folder).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s ", "%s'", "\"%s\"", "'%s' "})
    void aNewJournalIsNotCreatedInPlaceOfTheIntendedOne(String format) {
        var intended = folder.resolve("states");
        FileJournal.at(intended).open().close();

        assertRejected(contexts, "casty.journal", format.formatted(intended));
        assertRejected(nodes, "casty.journal", format.formatted(intended));

        assertThat(Path.of(format.formatted(intended))).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"states ", "states'"})
    void aFirstJournalIsCreatedUnderALiteralNameWithAWarning(String name, CapturedOutput output) {
        assertStarts(contexts, "casty.journal", folder + "/" + name);

        assertThat(folder.resolve(name)).isNotEmptyDirectory();
        assertThat(output).contains("The value of casty.journal has", "Casty creates a journal in that directory");
    }

    @Test
    void anExistingJournalIsKeptWithAWarning(CapturedOutput output) {
        FileJournal.at(folder.resolve(ID)).open().close();

        assertStarts(contexts, "casty.journal", folder + "/" + ID);

        assertThat(output).contains("The value of casty.journal has a placeholder that can't be resolved");
    }

    @Test
    void aSettingThatIsNotInUseMayHaveAnyValue() {
        SystemCustomizer inMemory = builder -> builder.journal(new MemoryJournal());
        ClusterCustomizer named = builder -> builder.clusterId("shop");

        assertStarts(contexts.withBean(Journal.class, MemoryJournal::new), "casty.journal", ID);
        assertStarts(contexts.withBean(SystemCustomizer.class, () -> inMemory), "casty.journal", ID);
        assertStarts(nodes.withBean(ClusterCustomizer.class, () -> named), "casty.cluster.id", ID);
        assertStarts(contexts, "casty.cluster.id", ID);
        assertStarts(contexts, "casty.postgres.url", ID);
        assertStarts(contexts, "casty.repair.users", ID);
    }

    @Test
    void aValueThatDoesNoHarmIsAccepted() {
        assertStarts(contexts, "casty.name", "\"shop\"");
        assertStarts(contexts, "casty.strict", "yes");
        assertStarts(contexts, "casty.journal", folder + "/ada's states");
        assertStarts(contexts, "casty.cluster.enabled", "FALSE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"true ", "false ", "yes", "off", ""})
    void clusteringMustBeTrueOrFalse(String value) {
        assertRejected(contexts.withUserConfiguration(NeedsSystem.class), "casty.cluster.enabled", value);
    }

    record NeedsSystem(ActorSystem system) {}

    @Test
    void anOutboxThatWouldStayOffIsReported() {
        assertRejected(
                contexts.withPropertyValues("casty.postgres.enabled=true").withBean(Journal.class, MemoryJournal::new),
                "casty.postgres.outbox",
                "true ");
    }

    @ParameterizedTest
    @CsvSource({"id," + ID, "host," + ID, "advertised-host," + ID, "seeds," + ID})
    void aNewClusterIsNotFoundedWithAPlaceholder(String name, String value) {
        var durable = nodes.withPropertyValues("casty.journal=" + folder, "casty.cluster.insecure=true");

        assertRejected(durable, "casty.cluster." + name, value);
        assertRejected(durable, "casty.cluster." + name, value);
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop ", "\"shop\""})
    void aFirstClusterIsFoundedWithALiteralIdAndAWarning(String id, CapturedOutput output) {
        assertStarts(nodes.withPropertyValues("casty.journal=" + folder), "casty.cluster.id", id);

        assertThat(output).contains("The value of casty.cluster.id has", "Casty uses it for a new cluster");
    }

    @Test
    void aNewClusterIsNotFoundedWhileTheIntendedSeedIsRunning() {
        try (var seed = startNode(new MemoryJournal())) {
            var insecure = nodes.withPropertyValues("casty.cluster.insecure=true");

            assertRejected(insecure, "casty.cluster.seeds", "'" + seed.address());
        }
    }

    @Test
    void aMissingTlsFileWithALiteralNameIsReported() {
        assertRejected(
                nodes.withPropertyValues("casty.cluster.tls.key=node.key", "casty.cluster.tls.authority=ca.pem"),
                "casty.cluster.tls.certificate",
                ID + "/node.pem");
    }

    @Test
    void aNodeWithAJournalKeepsItsLiteralId(CapturedOutput output) {
        startNode(FileJournal.at(folder)).close();

        assertStarts(nodes.withPropertyValues("casty.journal=" + folder), "casty.cluster.id", ID);

        assertThat(output).contains("The value of casty.cluster.id has a placeholder");
    }

    @Test
    void aNewNodeJoinsARunningClusterWithALiteralId() {
        try (var seed = startNode(new MemoryJournal())) {
            assertStarts(nodes.withPropertyValues("casty.cluster.seeds=" + seed.address()), "casty.cluster.id", ID);
        }
    }

    @Test
    void aDashboardPathOrAnOperatorWithALiteralValueIsReported(CapturedOutput output) {
        assertRejected(contexts.withPropertyValues("casty.repair.enabled=true"), "casty.repair.users", ID);
        assertStarts(contexts.withPropertyValues("casty.repair.enabled=true"), "casty.repair.users", "'ada'");
        new WebApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(CastyAutoConfiguration.class, DashboardAutoConfiguration.class))
                .withPropertyValues("casty.dashboard.enabled=true")
                .withInitializer(set("casty.dashboard.path", "/casty "))
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(output).contains("The value of casty.repair.users has", "The value of casty.dashboard.path has");
    }

    @Test
    @Slow
    void postgresDecidesAboutTheUrlAndTheClusterId(CapturedOutput output) {
        assumeTrue(PostgresServer.isInstalled(), PostgresServer.MISSING);
        try (var server = PostgresServer.start()) {
            var local = contexts.withPropertyValues("casty.postgres.enabled=true");
            var clustered =
                    nodes.withPropertyValues("casty.postgres.enabled=true", "casty.postgres.url=" + server.url());

            assertUrlIsRejected(local, "\"" + server.url() + "&password=hunter2\"");
            assertUrlIsRejected(local, server.url() + "&password=hunter2&user=" + ID);
            assertRejected(clustered, "casty.postgres.schema", ID);
            assertRejected(clustered, "casty.cluster.id", ID);
            assertRejected(clustered, "casty.cluster.id", ID);
            var other = clustered.withPropertyValues("casty.postgres.schema=other");
            assertStarts(other, "casty.cluster.id", "shop");
            assertRejected(other, "casty.cluster.id", "shop ");
            assertStarts(clustered.withPropertyValues("casty.postgres.schema=fresh"), "casty.cluster.id", "shop ");
            startNode(PostgresJournal.at(server.url())).close();
            assertStarts(clustered, "casty.cluster.id", ID);
            assertStarts(
                    clustered.withInitializer(set("casty.cluster.id", ID)),
                    "casty.postgres.url",
                    server.url() + "&password='${hunter2}'");
        }
        assertThat(output).doesNotContain("hunter2");
    }

    private static void assertUrlIsRejected(ApplicationContextRunner runner, String url) {
        runner.withInitializer(set("casty.postgres.url", url)).run(context -> {
            var trace = new StringWriter();
            assertThat(context).getFailure().satisfies(e -> e.printStackTrace(new PrintWriter(trace)));
            assertThat(trace.toString()).contains("casty.postgres.url has").doesNotContain("hunter2");
        });
    }
}
