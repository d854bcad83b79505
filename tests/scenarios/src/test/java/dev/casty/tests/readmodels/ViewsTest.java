package dev.casty.tests.readmodels;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorFailedException;
import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.CapturedLog;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.query.InvalidQueryException;
import dev.casty.query.Listed;
import dev.casty.query.Page;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.TestSchema;
import dev.casty.tests.patience.PatientCluster;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@Slow
class ViewsTest {
    private static void simulate(Consumer<Simulation> test) {
        Simulation.run(1, new MemoryJournal(), test);
    }

    private static void put(ActorSystem system, String name, String text, long large) {
        ItemRef.of(system, name).ask(new Item.Put(Item.Row.of(text, large)));
    }

    @Test
    void theViewTableStaysCurrentBehindADecoratorThatHasOnlyTheExportedMethods() {
        var schema = TestSchema.create();
        Journal decorated = () -> {
            var open = schema.journal().open();
            return (OpenJournal) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {OpenJournal.class},
                    (proxy, method, arguments) -> method.invoke(open, arguments));
        };
        var builder = ActorSystem.builder().askTimeout(Duration.ofSeconds(30));
        try (var system = builder.journal(decorated).build()) {
            // A small change is appended as a draft, and a large one as a payload.
            for (var text : List.of("Rome", "Oslo".repeat(200))) {
                put(system, "a", text, 1);

                assertThat(schema.strings("SELECT text FROM casty_view_rm_item"))
                        .containsExactly(text);
            }
        }
    }

    @Test
    void aQueryReturnsRefsAndRowsInItsOrder() {
        simulate(sim -> {
            put(sim.system(), "a", "Rome", 3);
            put(sim.system(), "b", "Oslo", 2);
            put(sim.system(), "c", "Rome", 1);
            var page = ItemRef.view(sim.system()).text("Rome").orderByLarge().page(10);
            assertThat(page.items())
                    .containsExactly(
                            new Listed<>(ItemRef.of(sim.system(), "c"), "c", Item.Row.of("Rome", 1)),
                            new Listed<>(ItemRef.of(sim.system(), "a"), "a", Item.Row.of("Rome", 3)));
            assertThat(page.isLast()).isTrue();
        });
    }

    @Test
    void aSortedStreamReturnsAnActorOnceAlthoughItsRowMovesAheadOfTheCursor() {
        simulate(sim -> {
            var names = IntStream.rangeClosed(0, Page.MAX_SIZE)
                    .mapToObj(each -> "item" + each)
                    .toList();
            for (int i = 0; i < names.size(); i++) {
                put(sim.system(), names.get(i), "Rome", i);
            }
            var returned = new ArrayList<String>();
            ItemRef.view(sim.system()).orderByLarge().stream()
                    .limit(2L * names.size())
                    .forEach(each -> {
                        returned.add(each.key());
                        put(sim.system(), each.key(), "Rome", each.row().large() + names.size());
                    });
            assertThat(returned).isEqualTo(names);
        });
    }

    @Test
    void aValueThatCannotBeIndexedFailsItsHandlerAndChangesNothing() {
        simulate(sim -> {
            put(sim.system(), "a", "Rome", 1);
            for (var text : List.of("é".repeat(501), "nul\0")) {
                assertThatThrownBy(() -> put(sim.system(), "a", text, 2))
                        .isInstanceOf(ActorFailedException.class)
                        .hasMessageContaining("view column text")
                        .hasMessageNotContaining(text);
            }
            assertThat(ItemRef.of(sim.system(), "a").ask(new Item.Get())).contains(Item.Row.of("Rome", 1));
            assertThat(ItemRef.view(sim.system()).large(1).count()).isOne();
        });
    }

    @Test
    void badInputIsAnInvalidQuery() {
        simulate(sim -> {
            put(sim.system(), "a", "Rome", 1);
            put(sim.system(), "b", "Rome", 2);
            var query = ItemRef.view(sim.system()).text("Rome");
            var token = query.page(1).next();
            assertThat(query.page(1, token).items()).hasSize(1);
            List<Runnable> uses = List.of(
                    () -> query.page(0),
                    () -> query.page(Page.MAX_SIZE + 1),
                    () -> query.page(1, "'; --"),
                    () -> query.page(1, token.substring(1)),
                    () -> query.orderByLarge().page(1, token),
                    () -> ItemRef.view(sim.system()).text("Oslo").page(1, token),
                    () -> TillRef.view(sim.system()).page(1, token),
                    () -> TillRef.of(sim.system(), 1).history().page(1, token),
                    () -> query.text("\0"),
                    () -> query.timeAfter(Instant.MAX.minusSeconds(1)));
            assertThat(uses)
                    .allSatisfy(each -> assertThatThrownBy(each::run).isInstanceOf(InvalidQueryException.class));
        });
    }

    @Test
    void aDamagedTokenIsNeverAccepted() {
        simulate(sim -> {
            put(sim.system(), "a", "Rome", 1);
            put(sim.system(), "b", "Rome", 2);
            var query = ItemRef.view(sim.system()).orderByText();
            var token = query.page(1).next();
            var random = new SplittableRandom(Seeds.first());
            for (int i = 0; i < 2_000; i++) {
                var damaged = new StringBuilder(token);
                damaged.setCharAt(random.nextInt(token.length()), (char) random.nextInt(128));
                damaged.setLength(1 + random.nextInt(token.length() + 2));
                if (!token.contentEquals(damaged)) {
                    assertThatThrownBy(() -> query.page(1, damaged.toString()))
                            .isInstanceOf(InvalidQueryException.class);
                }
            }
        });
    }

    @Test
    void replicasRefuseAViewByName() {
        ClusterSimulation.run(
                1,
                3,
                sim -> assertThatThrownBy(() -> ItemRef.of(sim.node(0), "a")).hasMessageContaining("Item has a @View"));
    }

    @Test
    void nodesWithReplicasNameAViewAtStartupAndKeepWorking() {
        List<Runnable> starts = List.of(
                () -> ClusterSystem.start(PatientCluster.config()
                                .journal(new MemoryJournal())
                                .build())
                        .close(),
                () -> ClusterSystem.start(PatientCluster.config().build()).close(),
                () -> PatientCluster.start(1).close());

        for (var start : starts) {
            try (var log = new CapturedLog()) {
                start.run();
                assertThat(log.lines()).anyMatch(line -> line.contains("Item has a @View"));
            }
        }
    }

    /** Each page size is a statement of its own, and there are more of them than a connection caches. */
    @Test
    void queriesStillWorkAfterTheirStatementsWereEvicted() {
        try (var system = TestSchema.create().start()) {
            put(system, "a", "first", 1);
            put(system, "b", "second", 2);
            for (int round = 0; round < 2; round++) {
                for (int size = 1; size <= 300; size++) {
                    assertThat(ItemRef.view(system).page(size).items()).hasSize(Math.min(size, 2));
                }
            }
        }
    }

    @Test
    void aQueryIsAnsweredWhileBackgroundWorkIsHeld() {
        var journal = TestSchema.create().journal();
        try (var system =
                ActorSystem.builder().journal(journal).holdBackgroundWork().build()) {
            put(system, "a", "Rome", 1);
            assertThat(ItemRef.view(system).count()).isOne();
        }
    }

    /** With a generic plan, both values would be searched in the index of the order. */
    @Test
    void aRareAndACommonValueEachKeepTheirIndex() {
        var schema = TestSchema.create();
        try (var system = schema.start()) {
            ItemRef.view(system).count();
            schema.execute("""
                INSERT INTO casty_actor (key, sequence, changed_at)
                SELECT '/rm.item-' || n, 1, now() FROM generate_series(1, 5000) n;
                INSERT INTO casty_rows_rm_item (key, changed_at, version, listed, text_text, large_int8)
                SELECT '/rm.item-' || n, now(), 0, true, CASE WHEN n % 1000 = 0 THEN 'rare' ELSE 'common' END, n
                FROM generate_series(1, 5000) n;
                ANALYZE casty_rows_rm_item
                """);
            var query = ItemRef.view(system).orderByLarge();
            for (int round = 0; round < 100; round++) {
                assertThat(query.text("common").page(10).items()).hasSize(10);
                assertThat(query.text("rare").page(10).items()).hasSize(5);
            }
        }
        var statistics = " FROM pg_stat_user_tables WHERE relid = 'casty_rows_rm_item'::regclass";
        // A backend reports its statistics when it ends, at the latest.
        await().atMost(Duration.ofMinutes(1))
                .until(() -> !schema.strings("SELECT 1" + statistics + " AND seq_scan + idx_scan >= 200")
                        .isEmpty());
        assertThat(Long.parseLong(schema.strings("SELECT seq_tup_read + idx_tup_fetch" + statistics)
                        .getFirst()))
                .isLessThan(5_000);
    }

    @Test
    void theRowsAreAnSqlViewWithTypedColumnsAndIndexes() {
        var schema = TestSchema.create();
        try (var system = schema.start()) {
            put(system, "a", "O'Brien", 7);
            put(system, "b", "gone", 1);
            ItemRef.of(system, "b").ask(new Item.Delete());
            assertThat(schema.strings("SELECT concat_ws(' ', actor_name, text, large + 1, pg_typeof(time)) FROM"
                            + " casty_view_rm_item"))
                    .containsExactly("rm.item-a O'Brien 8 timestamp with time zone");
            assertThat(schema.strings("SELECT indexname FROM pg_indexes WHERE tablename = 'casty_rows_rm_item' AND"
                            + " schemaname = current_schema"))
                    .hasSize(11);
        }
    }

    @Test
    void withoutMigrationTheScriptCreatesWhatIsMissing() {
        var schema = TestSchema.create();
        var builder = ActorSystem.builder().journal(schema.journal().migrate(false));
        schema.execute(schema.journal().script());
        assertThatThrownBy(builder::build).hasMessageContaining("readModelScript()");
        schema.execute(schema.journal().readModelScript());
        schema.execute(schema.journal().readModelScript());
        try (var system = builder.build()) {
            put(system, "a", "Rome", 1);
            assertThat(ItemRef.view(system).count()).isOne();
        }
    }
}
