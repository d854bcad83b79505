package dev.casty.tests.readmodels;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.CapturedLog;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.tests.fixtures.TestSchema;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Releases with and without an event log share a journal. */
class LogDeploymentsTest {
    private static final String SHOP = """
        @Actor @Durable @Keyed("shop") @Emits(Shop.Sold.class)
        final class Shop {
            record Sold(int cents) {}
            Shop(int number) {}
            @On int sell(Sold sold, ShopContext ctx) { ctx.emit(sold); return 0; }
        }
        """;

    private static final String SELL = """
        case "sell" -> ShopRef.of(system, Integer.parseInt(words[1]))
                .ask(new Shop.Sold(Integer.parseInt(words[2])), Duration.ofMinutes(1));
        """;

    private static Application plain;
    private static Application logging;

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        plain = Application.compile(folder, SHOP, SELL);
        logging = Application.compile(folder, "@EventLog " + SHOP, SELL + """
            case "history" -> ShopRef.of(system, 1).history().stream().map(each -> each.event().cents()).toList();
            """);
    }

    private static String run(Application release, Supplier<ActorSystem> start, String command) {
        try (var system = release.as(start)) {
            return release.run(system, command);
        }
    }

    private static void assertThatARollbackLeavesNoGap(Supplier<ActorSystem> start) {
        run(plain, start, "sell 1 1");
        run(logging, start, "sell 1 2");
        run(plain, start, "sell 1 3");
        assertThat(run(logging, start, "history")).isEqualTo("[2, 3]");
    }

    @Test
    void afterARollbackEventsAreLoggedUntilAnOperatorEndsThat() {
        var schema = TestSchema.create();
        try (var log = new CapturedLog()) {
            assertThatARollbackLeavesNoGap(schema::start);
            assertThat(log.lines()).anyMatch(line -> line.contains("delete the row '(logged) app.Shop'"));
        }
        schema.execute("DELETE FROM casty_retention WHERE emitter_type = '(logged) app.Shop'");
        run(plain, schema::start, "sell 1 4");
        assertThat(schema.strings("SELECT id FROM casty_event")).hasSize(2);
    }

    @Test
    void anInMemoryJournalKeepsLoggingToo() {
        var journal = new MemoryJournal();
        assertThatARollbackLeavesNoGap(
                () -> ActorSystem.builder().journal(journal).build());
    }

    @Test
    void aLogThatIsNewerThanTheStatesDoesNotStopAReleaseWithoutIt() {
        var schema = TestSchema.create();
        run(logging, schema::start, "sell 1 1");
        schema.execute("DELETE FROM casty_writer WHERE id = -3");
        try (var log = new CapturedLog()) {
            run(plain, schema::start, "sell 1 2");
            assertThat(log.lines()).anyMatch(line -> line.contains("The events of [app.Shop] are not logged"));
        }
        assertThat(schema.strings("SELECT id FROM casty_event")).hasSize(1);
    }

    @Slow
    @Test
    void duringARolloutTheOldNodesLogTheirEvents() {
        var schema = TestSchema.create();
        Supplier<ActorSystem> node = () -> ClusterSystem.start(
                ClusterConfig.local().port(0).journal(schema.journal()).build());
        try (var old = plain.as(node)) {
            plain.run(old, "sell 0 1");
            try (var canary = logging.as(node)) {
                for (int shop = 0; shop < 20; shop++) {
                    logging.run(canary, "sell " + shop + " 1");
                }
            }
        }
        assertThat(schema.strings("SELECT id FROM casty_event")).hasSize(20);
    }
}
