package dev.casty.tests.readmodels;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.Health;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.node.DefaultClusterSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Slow;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.MemoryJournal;
import dev.casty.query.ViewNotReadyException;
import dev.casty.runtime.storage.readmodel.Omissions;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Release;
import dev.casty.tests.fixtures.TestSchema;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A view is added, changed and rolled back on the same tables. */
@Slow
class ViewDeploymentsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final String MEMBER = """
        @Actor @Durable @Keyed("member")
        final class Member {
            record Move(String city) {}
            record Leave() {}
            record Forget() {}
            record Visit() {}
            String city;
            int visits;
            Member(int number) {}
            @On int move(Move move) { city = move.city(); return 0; }
            @On int visit(Visit visit) { return ++visits; }
            @On int forget(Forget forget) { city = null; return 0; }
            @On int leave(Leave leave, MemberContext ctx) { ctx.deleteState(); return 0; }
            %s
        }
        """;

    private static final String COMMANDS = """
        case "move" -> MemberRef.of(system, Integer.parseInt(words[1])).ask(new Member.Move(words[2]), Duration.ofSeconds(30));
        case "leave" -> MemberRef.of(system, Integer.parseInt(words[1])).ask(new Member.Leave());
        case "visit" -> MemberRef.of(system, Integer.parseInt(words[1])).ask(new Member.Visit());
        case "forget" -> MemberRef.of(system, Integer.parseInt(words[1])).ask(new Member.Forget());
        // In batches, so that no ask's timeout has to cover the whole fill.
        case "fill" -> java.util.stream.IntStream.range(0, Integer.parseInt(words[1])).boxed()
                .gather(java.util.stream.Gatherers.windowFixed(1_000))
                .flatMap(batch -> batch.stream()
                        .map(each -> MemberRef.of(system, each).askAsync(new Member.Move("Rome"), Duration.ofMinutes(1)))
                        .toList().stream())
                .mapToInt(each -> each.join()).sum();
        """;

    private static final String QUERIES = COMMANDS + """
        case "count" -> MemberRef.view(system).city(words[1]).count();
        case "rows" -> MemberRef.view(system).city(words[1]).stream().map(each -> each.row()).distinct().toList();
        """;

    /** The condition that the guide gives for reports in SQL. */
    private static final String IS_COMPLETE = """
        SELECT 1 FROM casty_view v
        WHERE name = 'member' AND part LIKE '#%' AND stale_since IS NULL AND checked_at > now() - interval '3 s'
            AND NOT EXISTS (SELECT FROM casty_writer
                WHERE id >= 0 AND holder <> ALL (v.writers) AND seen_at > now() - interval '10 s')
        """;

    private static Application plain;
    private static Application first;
    private static Application second;
    private static Application migrated;
    private static Application edited;

    private final TestSchema schema = TestSchema.create();

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        TestSchema.assumeInstalled();
        plain = Application.compile(folder, MEMBER.formatted(""), COMMANDS);
        var view = """
            record Row(@Indexed String city, String upper) {}
            @View%s Row row() { return new Row(city, city.toUpperCase(Locale.ROOT)); }
            """;
        first = Application.compile(folder, MEMBER.formatted(view.formatted("")), QUERIES);
        migrated = Application.compile(
                folder,
                "@Queryable @StateVersion(3)" + MEMBER.formatted(view.formatted("(unaffectedBy = 3)") + """
                    record City(String city) {}
                    @Migrate(from = 1) static City mark(City old) { return new City(old.city() + "!"); }
                    @Revert(to = 1) static City unmark(City now) { return new City(now.city().replace("!", "")); }
                    @Migrate(from = 2) static City keep(City old) { return old; }
                    @Revert(to = 2) static City keepAgain(City now) { return now; }
                    """),
                QUERIES);
        edited = Application.compile(
                folder,
                MEMBER.formatted("""
                    long joined = System.currentTimeMillis();
                    record Joined() {}
                    record Row(@Indexed String city, String upper) {}
                    @On long joined(Joined ask) { return joined; }
                    @View Row row() { return new Row(city, city.equals("Oslo") ? "" + joined : city); }
                    """),
                QUERIES
                        + "case \"joined\" -> MemberRef.of(system, Integer.parseInt(words[1])).ask(new"
                        + " Member.Joined());");
        second = Application.compile(
                folder,
                MEMBER.formatted("""
                    record Row(@Indexed String city, @Indexed int length) {}
                    @View Row row() { return new Row(city, city.length()); }
                    """),
                QUERIES + "case \"length\" -> MemberRef.view(system).length(Integer.parseInt(words[1])).count();");
    }

    private void deploy(Application release, Consumer<UnaryOperator<String>> test) {
        try (var system = release.as(schema::start)) {
            test.accept(command -> release.run(system, command));
        }
    }

    private static void eventually(Supplier<String> result, String expected) {
        assertThat(await().pollDelay(Duration.ZERO)
                        .atMost(TIMEOUT)
                        .ignoreExceptionsInstanceOf(ViewNotReadyException.class)
                        .until(result::get, _ -> true))
                .isEqualTo(expected);
    }

    @Test
    void noQueryMissesWhatAReleaseWithoutTheViewOrTheColumnHasChanged() {
        deploy(plain, run -> run.apply("fill 5"));
        deploy(first, run -> eventually(() -> run.apply("count Rome"), "5"));
        deploy(plain, run -> List.of("move 0 Paris", "leave 1", "move 9 Paris").forEach(run::apply));
        deploy(first, run -> {
            eventually(() -> run.apply("count Rome"), "3");
            assertThat(run.apply("count Paris")).isEqualTo("2");
        });
        deploy(second, run -> {
            eventually(() -> run.apply("length 5"), "2");
            await().atMost(TIMEOUT)
                    .until(() ->
                            schema.strings("SELECT 1 FROM pg_index WHERE indrelid = 'casty_rows_member'::regclass AND"
                                                    + " indisvalid")
                                            .size()
                                    == 3);
            assertThat(schema.strings("SELECT length FROM casty_view_member WHERE city = 'Paris'"))
                    .containsExactly("5", "5");
        });
        deploy(first, run -> {
            eventually(() -> run.apply("rows Paris"), "[Row[city=Paris, upper=PARIS]]");
            run.apply("move 0 Lisbon");
        });
        deploy(second, run -> eventually(() -> run.apply("length 6"), "1"));
    }

    private ClusterSystem node(Application release) {
        return release.as(this::startNode);
    }

    private ClusterSystem startNode() {
        return ClusterSystem.start(ClusterConfig.local()
                .port(0)
                .lease(Duration.ofSeconds(3))
                .journal(schema.journal())
                .build());
    }

    @Test
    void duringARolloutOnlyQueriesOnNewColumnsWait() {
        var old = node(first);
        first.run(old, "fill 40");
        try (var canary = node(second)) {
            try (old) {
                IntStream.range(0, 20).forEach(each -> second.run(canary, "move " + each + " Paris"));
                eventually(() -> first.run(old, "rows Paris"), "[Row[city=Paris, upper=PARIS]]");
                assertThat(second.run(canary, "rows Rome")).isEqualTo("[Row[city=Rome, length=4]]");
                assertThatThrownBy(() -> second.run(canary, "length 5"))
                        .isInstanceOf(ViewNotReadyException.class)
                        .hasMessageContaining("Finish the deployment");
            }
            eventually(() -> second.run(canary, "length 5"), "20");
        }
    }

    @Test
    void aBackfillSurvivesAKillAndNeverOverwritesANewerRow() {
        int members = Depth.of(6_000, 6_000, 50_000);
        deploy(plain, run -> run.apply("fill " + members));
        var killed = (DefaultClusterSystem) node(first);
        await().pollInterval(Duration.ofMillis(5))
                .atMost(TIMEOUT)
                .until(() -> !schema.strings("SELECT 1 FROM casty_rows_member LIMIT 1")
                        .isEmpty());
        killed.kill();
        try (var next = node(first)) {
            IntStream.range(0, members / 30).forEach(each -> first.run(next, "move " + each * 30 + " Oslo"));
            eventually(() -> first.run(next, "count Oslo"), String.valueOf(members / 30));
            assertThat(first.run(next, "count Rome")).isEqualTo(String.valueOf(members - members / 30));
        }
    }

    @Test
    void aMigrationRewritesTheRowsAndSoDoesItsRollback() {
        deploy(first, run -> run.apply("fill 5"));
        deploy(migrated, run -> {
            run.apply("move 0 Oslo!");
            assertThat(run.apply("count Rome!")).isEqualTo("4");
        });
        deploy(first, run -> {
            assertThat(run.apply("count Rome")).isEqualTo("4");
            assertThat(run.apply("count Oslo")).isEqualTo("1");
        });
    }

    @Test
    void duringTheRolloutOfAMigrationNeitherReleaseAnswers() {
        try (var old = node(first)) {
            first.run(old, "fill 10");
            try (var canary = node(migrated)) {
                assertThatThrownBy(() -> migrated.run(canary, "count Rome!"))
                        .hasMessageContaining("Finish the deployment");
                assertThatThrownBy(() -> first.run(old, "count Rome")).hasMessageContaining("Finish the deployment");
                assertThat(schema.strings(IS_COMPLETE)).isEmpty();
            }
            eventually(() -> first.run(old, "count Rome"), "10");
            await().atMost(TIMEOUT).until(() -> !schema.strings(IS_COMPLETE).isEmpty());
        }
    }

    @Test
    void rowsWithoutARecordedMeaningAreRewrittenBeforeAQueryUsesThem() {
        deploy(first, run -> run.apply("fill 5"));
        deploy(migrated, run -> run.apply("count Rome!"));
        schema.execute("DELETE FROM casty_view WHERE part ~ '[#=]';"
                + " UPDATE casty_actor SET changed_at = changed_at - interval '1 hour';"
                + " UPDATE casty_rows_member SET version = 0, changed_at = changed_at - interval '1 hour';"
                + " UPDATE casty_rows_member SET city_text = 'Oslo' WHERE key = '/member-3'");

        deploy(migrated, run -> assertThat(run.apply("count Rome!")).isEqualTo("5"));

        assertThat(schema.strings("SELECT key FROM casty_rows_member WHERE version = 0"))
                .isEmpty();
    }

    private static List<String> warnings(ActorSystem system) {
        return system.health().reasons().stream().map(Health.Reason::text).toList();
    }

    private void assertBadValuesAffectOnlyTheirActors(Supplier<ActorSystem> start) {
        try (var system = plain.as(start)) {
            List.of("move 1 Rome", "move 2 " + "x".repeat(2_000), "move 3 Rome", "forget 3")
                    .forEach(each -> plain.run(system, each));
        }
        try (var system = first.as(start)) {
            assertThat(first.run(system, "count Rome")).isEqualTo("1");
        }
        try (var system = first.as(start)) {
            assertThat(first.run(system, "count Rome")).isEqualTo("1");
            assertThat(first.run(system, "visit 2")).isEqualTo("1");
            assertThat(first.run(system, "visit 3")).isEqualTo("1");
            for (var each : List.of("move 1 " + "y".repeat(2_000), "move 2 " + "y".repeat(2_000), "forget 2")) {
                assertThatThrownBy(() -> first.run(system, each)).hasStackTraceContaining("ViewType");
            }
            assertThat(first.run(system, "visit 2")).isEqualTo("2");
            assertThat(first.run(system, "count Rome")).isEqualTo("1");
            assertThat(warnings(system)).singleElement().asString().contains("leaves out", "/member-2", "/member-3");
            List.of("move 2 Rome", "leave 3").forEach(each -> first.run(system, each));
            assertThatThrownBy(() -> first.run(system, "move 2 " + "x".repeat(2_000)))
                    .hasStackTraceContaining("at most 1000 bytes");
            assertThat(first.run(system, "count Rome")).isEqualTo("2");
            await().atMost(TIMEOUT).until(() -> warnings(system).isEmpty());
        }
    }

    @Test
    void anActorWhoseRowCannotBeComputedIsLeftOutAndReportedUntilItChanges() {
        assertBadValuesAffectOnlyTheirActors(schema::start);
    }

    @Test
    void aJournalWithoutTablesLeavesOutAndReportsTheSameActors() {
        var journal = new MemoryJournal();
        assertBadValuesAffectOnlyTheirActors(
                () -> ActorSystem.builder().journal(journal).build());
    }

    @Test
    void aChangeToAnActorWithoutARowRemovesItsOutdatedRowAndReportsIt() {
        deploy(first, run -> run.apply("fill 2"));
        deploy(plain, run -> run.apply("forget 1"));
        // Hides the change from the backfill, so that only the actor's own commit can correct the row.
        schema.execute("UPDATE casty_actor SET changed_at = changed_at - interval '1 hour'");
        try (var system = first.as(schema::start)) {
            first.run(system, "visit 1");
            assertThat(first.run(system, "count Rome")).isEqualTo("1");
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(warnings(system))
                            .singleElement()
                            .asString()
                            .contains("/member-1"));
        }
    }

    @Test
    void aMethodThatWasChangedWithoutANewVersionIsReported() {
        deploy(first, run -> {
            List.of("move 1 ROME", "move 2 Paris", "count Paris").forEach(run::apply);
            await().atMost(TIMEOUT).until(() -> !schema.strings(IS_COMPLETE).isEmpty());
        });
        // A permutation is no finding, so the warning must not name the city
        schema.execute("UPDATE casty_rows_member SET city_text = reverse(city_text)");
        try (var system = edited.as(schema::start)) {
            await().atMost(TIMEOUT).until(() -> !warnings(system).isEmpty());
            assertThat(warnings(system))
                    .singleElement()
                    .asString()
                    .contains("/member-2 (upper)", "raise @View(version)", "iteration order");
        }
    }

    private void assertRowsHaveTheInitialValuesOfTheirActors(Supplier<? extends ActorSystem> start) {
        try (var system = plain.as(start)) {
            List.of("move 1 Oslo", "move 2 Rome").forEach(each -> plain.run(system, each));
        }
        try (var system = edited.as(start)) {
            var rows = await().pollDelay(Duration.ZERO)
                    .atMost(TIMEOUT)
                    .ignoreExceptionsInstanceOf(ViewNotReadyException.class)
                    .until(() -> edited.run(system, "rows Oslo"), _ -> true);
            assertThat(rows).isEqualTo("[Row[city=Oslo, upper=" + edited.run(system, "joined 1") + "]]");
            assertThat(warnings(system)).noneMatch(each -> each.contains("view"));
        }
    }

    @Test
    void aRowHasTheSameInitialValueOfANewFieldAsItsActor() {
        assertRowsHaveTheInitialValuesOfTheirActors(this::startNode);
    }

    @Test
    void anActorWhoseOwnerHasFailedIsNotLeftOut(@TempDir Path folder) throws IOException {
        var later = Application.compile(folder, MEMBER.formatted("""
            UUID token = UUID.randomUUID();
            record Row(@Indexed String city, String upper) {}
            @View Row row() { return new Row(city, token.toString()); }
            """), QUERIES);
        var answers = new HashSet<String>();
        // One of the three owns the actor that the query needs first.
        IntStream.range(0, 3)
                .forEach(victim -> ClusterSimulation.runWithSharedJournal(1, 3, sim -> {
                    IntStream.range(0, 3).forEach(node -> sim.deploy(node, plain.as(Release::current)));
                    IntStream.range(0, 12).forEach(each -> plain.run(sim.node(0), "move " + each + " Oslo"));
                    IntStream.range(0, 3).forEach(node -> sim.deploy(node, later.as(Release::current)));
                    sim.advance(Duration.ofSeconds(30));
                    sim.kill(victim);

                    try {
                        answers.add(later.run(sim.node((victim + 1) % 3), "count Oslo"));
                    } catch (JournalUnavailableException _) {
                        answers.add("unavailable");
                    }
                }));
        assertThat(answers).containsExactlyInAnyOrder("12", "unavailable");
    }

    @Test
    void aJournalWithoutTablesReturnsTheSameInitialValueAsTheActor() {
        var journal = new MemoryJournal();
        assertRowsHaveTheInitialValuesOfTheirActors(
                () -> ActorSystem.builder().journal(journal).build());
    }

    @Test
    void anActorThatWasLeftOutIsTriedAgainAfterARestart() {
        deploy(plain, run -> run.apply("fill 3"));
        deploy(first, run -> {
            schema.execute("ALTER TABLE casty_rows_member ADD CONSTRAINT refuses CHECK (key <> '/member-1') NOT VALID;"
                    + " TRUNCATE casty_rows_member; UPDATE casty_view SET stale_since = '-infinity', epoch = epoch"
                    + " + 1");
            assertThat(run.apply("count Rome")).isEqualTo("2");
        });
        schema.execute("ALTER TABLE casty_rows_member DROP CONSTRAINT refuses;"
                + " UPDATE casty_actor SET changed_at = changed_at - interval '1 hour'");
        deploy(first, run -> assertThat(run.apply("count Rome")).isEqualTo("3"));
    }

    @Test
    void aMethodThatFailsForManyActorsFailsTheQueries() {
        deploy(
                plain,
                run -> IntStream.rangeClosed(0, Omissions.MAX_ACTORS)
                        .forEach(each -> run.apply("move " + each + " \0")));
        deploy(
                first,
                run -> assertThatThrownBy(() -> run.apply("count Rome"))
                        .isInstanceOf(ViewNotReadyException.class)
                        .hasMessageContaining("more than 100 rows")
                        .hasMessageContaining("/member-"));
    }

    @Test
    void anIndexBuildThatWaitsForAReportDelaysNoBackfill() throws SQLException {
        deploy(first, run -> run.apply("fill 3"));
        try (var report = schema.connect();
                var statement = report.createStatement()) {
            statement.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1");
            deploy(second, run -> {
                await().atMost(TIMEOUT)
                        .until(() -> !schema.strings("SELECT 1 FROM pg_index WHERE NOT indisvalid AND indrelid ="
                                        + " 'casty_rows_member'::regclass")
                                .isEmpty());
                schema.execute("UPDATE casty_view SET stale_since = '-infinity', epoch = epoch + 1");
                assertThat(run.apply("length 4")).isEqualTo("3");
            });
        }
    }

    @Test
    void queryableStatesAreBackfilledWithoutARequest() {
        deploy(plain, run -> run.apply("fill 5"));
        deploy(
                migrated,
                run -> await().atMost(TIMEOUT)
                        .untilAsserted(() -> assertThat(schema.strings("SELECT state->>'city' FROM casty_state"))
                                .hasSize(5)
                                .containsOnly("Rome!")));
    }
}
