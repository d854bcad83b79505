package dev.casty.tests.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.CapturedLog;
import dev.casty.depth.Slow;
import dev.casty.inspect.MigrationResult;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.readmodels.Application;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A migration neither overwrites a value that it can't restore, nor invents a zero unnoticed. */
@Slow
class MigrationChecksTest {
    private static final String ACTOR = """
        @Actor @Durable @Keyed("%1$s") %2$s
        final class %1$s {
            record Do(String what, String value) {}
            int visits;
            %1$s(String id) {}
            %3$s
            @On String handle(Do order, %1$sContext ctx) {
                var value = order.value();
                switch (order.what()) {
                    case "visit" -> visits++;
                    case "erase" -> ctx.erase();
                    case "forget" -> { /* clear */ ctx.erase(); }
                    case "add" -> { %4$s }
                    default -> {}
                }
                return "" + %5$s;
            }
        }
        """;
    private static final String SAGA = """
        final class Travel {
            @Saga @Keyed("trip") abstract static class Trip {
                record Begin() {}
                Trip(String id) {}
                @Start void begin(Begin begin) {}
                @Sleep Duration rest() { return Duration.ofDays(1); }
            }
        }
        """;
    private static final String VERSION_2 = "@StateVersion(2)";
    private static final String CENTS = """
        long cents;
        record V1(double euros) {}
        record V2(long cents) {}
        @Migrate(from = 1) static V2 toCents(V1 old) { return new V2(%s); }
        @Revert(to = 1%s) static V1 toEuros(V2 state) { return new V1(state.cents() / 100.0); }
        """;
    private static final String OVERDRAFT = """
        long cents;
        long overdraftCents = 10_000;
        %s
        record V2(long cents, long overdraftCents) {}
        @Migrate(from = 1) static V2 toCents(V1 old) { return new V2(old.euros() * 100L, %s * 100L); }
        """;
    private static final String PLAN = "record Plan(Set<Integer> tags, List<Integer> steps) {}";
    private static final List<String> CLASSES = List.of(
            "Faulty", "Exact", "Lossy", "Basket", "Area", "Account", "Careful", "Loan", "Jobs", "Tasks", "Client");

    private static Application first;
    private static Application withOverdraft;
    private static Application migrating;

    private final MemoryJournal journal = new MemoryJournal();

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        first = compile(folder, firstActors() + accounts("", "0"), CLASSES);
        withOverdraft = compile(folder, accounts("int overdraft = 100;", "overdraft"), List.of("Account", "Careful"));
        migrating = compile(folder, migratingActors() + SAGA, CLASSES);
    }

    private static String firstActors() {
        return Stream.of("Faulty", "Exact", "Lossy")
                        .map(each -> ACTOR.formatted(
                                each, "", "double euros;", "euros += Double.parseDouble(value);", "euros"))
                        .collect(Collectors.joining())
                + ACTOR.formatted(
                        "Basket",
                        "",
                        """
                        record Line(java.math.BigDecimal price) {}
                        List<Line> lines = new ArrayList<>();
                        @Sensitive String note = "";
                        """,
                        "lines.add(new Line(new java.math.BigDecimal(value))); note = \"for-ada\";",
                        "lines.size() + note")
                + ACTOR.formatted("Area", "", "int width; int height;", "height = 4;", "width + \"x\" + height")
                + ACTOR.formatted(
                        "Jobs",
                        "",
                        PLAN + "Deque<Integer> queue = new ArrayDeque<>(); Plan plan = new Plan(Set.of(), List.of());",
                        """
                        switch (value) {
                            case "queue" -> queue.addAll(List.of(2, 1));
                            case "steps" -> plan = new Plan(Set.of(), List.of(2, 1));
                            default -> plan = new Plan(new LinkedHashSet<>(List.of(2, 1)), List.of(1, 2));
                        }
                        """,
                        "queue")
                + ACTOR.formatted("Tasks", "", "Deque<Integer> queue = new ArrayDeque<>();", "queue.add(2);", "queue")
                + ACTOR.formatted(
                        "Client",
                        "",
                        "record Bill(@Sensitive String payer, String memo, double euros) {} List<Bill> bills = new"
                                + " ArrayList<>();",
                        "bills.add(new Bill(\"Lovelace\", \"birthday\", 12.75));",
                        "bills");
    }

    private static String accounts(String field, String shown) {
        return ACTOR.formatted("Account", "", "int euros;" + field, "euros++;", shown)
                + ACTOR.formatted("Careful", "", "int euros;" + field, "euros++;", shown)
                + ACTOR.formatted("Loan", "", "int euros;" + field, "euros++;", shown);
    }

    private static String migratingActors() {
        var truncated = "(long) old.euros() * 100";
        var add = "cents += 100;";
        return ACTOR.formatted("Faulty", VERSION_2, CENTS.formatted(truncated, ""), add, "cents")
                + ACTOR.formatted("Lossy", VERSION_2, CENTS.formatted(truncated, ", lossy = true"), add, "cents")
                + ACTOR.formatted(
                        "Exact", VERSION_2, CENTS.formatted("Math.round(old.euros() * 100)", ""), add, "cents")
                + ACTOR.formatted("Basket", VERSION_2, """
                    List<Long> cents = new ArrayList<>();
                    record Line(java.math.BigDecimal price) {}
                    record V1(List<Line> lines, String note) {}
                    record V2(List<Long> cents) {}
                    @Migrate(from = 1) static V2 toCents(V1 old) {
                        return new V2(old.lines().stream().map(each -> each.price().movePointRight(2).longValue()).toList());
                    }
                    @Revert(to = 1) static V1 toLines(V2 state) {
                        return new V1(state.cents().stream().map(each -> new Line(java.math.BigDecimal.valueOf(each, 2))).toList(), "");
                    }
                    """, "cents.add(5L);", "cents")
                + ACTOR.formatted("Area", VERSION_2, """
                    int width;
                    int area;
                    record V1(int width, int height) {}
                    record V2(int width, int area) {}
                    @Migrate(from = 1) static V2 multiply(V1 old) { return new V2(old.width(), old.width() * old.height()); }
                    @Revert(to = 1) static V1 divide(V2 state) {
                        return new V1(state.width(), state.area() / Math.max(1, state.width()));
                    }
                    """, "width = 2;", "area")
                + ACTOR.formatted(
                        "Account",
                        VERSION_2,
                        OVERDRAFT.formatted("record V1(int euros, int overdraft) {}", "old.overdraft()"),
                        add,
                        "overdraftCents")
                + ACTOR.formatted(
                        "Careful",
                        VERSION_2,
                        OVERDRAFT.formatted(
                                "@Defaulted(\"overdraft\") record V1(int euros, Integer overdraft) {}",
                                "Objects.requireNonNullElse(old.overdraft(), 100)"),
                        add,
                        "overdraftCents")
                + ACTOR.formatted("Loan", VERSION_2, """
                    int euros;
                    long overdraftCents;
                    @Defaulted("overdraft") record V1(Integer overdraft) {}
                    record V2(long overdraftCents) {}
                    @Migrate(from = 1) static V2 toCents(V1 old) {
                        return new V2(Objects.requireNonNullElse(old.overdraft(), 100) * 100L);
                    }
                    """, "", "overdraftCents")
                + ACTOR.formatted("Jobs", VERSION_2, PLAN + """
                    Set<Integer> queue = new TreeSet<>();
                    Plan plan;
                    record V1(Deque<Integer> queue, Plan plan) {}
                    record V2(Set<Integer> queue, Plan plan) {}
                    @Migrate(from = 1) static V2 sort(V1 old) {
                        var steps = old.plan().steps().stream().sorted().toList();
                        return new V2(new TreeSet<>(old.queue()), new Plan(new TreeSet<>(old.plan().tags()), steps));
                    }
                    @Revert(to = 1) static V1 toQueue(V2 state) { return new V1(new ArrayDeque<>(state.queue()), state.plan()); }
                    """, "queue.add(3);", "queue")
                + ACTOR.formatted("Tasks", VERSION_2, """
                    Deque<Integer> queue = new ArrayDeque<>();
                    record State(Deque<Integer> queue) {}
                    @Migrate(from = 1) static State copy(State old) { return new State(new ArrayDeque<>(old.queue())); }
                    @Revert(to = 1) static State sort(State state) { return new State(new ArrayDeque<>(new TreeSet<>(state.queue()))); }
                    """, "queue.add(Integer.valueOf(value));", "queue")
                + ACTOR.formatted("Client", VERSION_2, """
                    record OldBill(String payer, String memo, double euros) {}
                    record Bill(String memo, long cents) {}
                    List<Bill> bills = new ArrayList<>();
                    record V1(List<OldBill> bills) {}
                    record V2(List<Bill> bills) {}
                    @Migrate(from = 1) static V2 toCents(V1 old) {
                        return new V2(old.bills().stream().map(each -> new Bill(each.memo(), (long) each.euros() * 100)).toList());
                    }
                    @Revert(to = 1) static V1 toEuros(V2 state) {
                        return new V1(state.bills().stream().map(each -> new OldBill("", each.memo(), each.cents() / 100.0)).toList());
                    }
                    """, "bills.removeLast(); ctx.erase();", "bills")
                        .replace("/* clear */", "bills.replaceAll(each -> new Bill(\"\", each.cents()));");
    }

    private static Application compile(Path folder, String classes, List<String> actors) throws IOException {
        var command = """
            case "%1$s" -> %1$sRef.of(system, "ada").ask(new %1$s.Do(words[1], words[words.length - 1]));
            """;
        return Application.compile(
                folder, classes, actors.stream().map(command::formatted).collect(Collectors.joining()));
    }

    private <T> T in(Application release, Function<Simulation, T> work) {
        return release.as(() -> {
            var result = new ArrayList<T>();
            Simulation.run(1, journal, sim -> result.add(work.apply(sim)));
            return result.getFirst();
        });
    }

    /** Runs commands in one process, and returns the result of the last. */
    private String run(Application release, String... commands) {
        return in(release, sim -> {
            var result = "";
            for (var each : commands) {
                result = release.run(sim.system(), each);
            }
            return result;
        });
    }

    private void assertRefused(String command, String words) {
        in(
                migrating,
                sim -> assertThatThrownBy(() -> migrating.run(sim.system(), command))
                        .hasMessageContaining(words));
    }

    private MigrationResult check(String actor) {
        return in(
                migrating,
                sim -> sim.await(sim.system().inspector().operations().checkMigration(actor, _ -> {})));
    }

    private String stored(String path) {
        try (var open = journal.open()) {
            return open.read(path).entries().stream()
                    .map(each -> new String(each.payload(), StandardCharsets.ISO_8859_1))
                    .collect(Collectors.joining());
        }
    }

    @Test
    void aRollbackUndoesAFaultyMigration() {
        run(first, "Faulty add 12.75");

        assertThat(run(migrating, "Faulty visit", "Faulty visit")).isEqualTo("1200");
        assertRefused("Faulty add", "the stored value of euros would change");

        assertThat(run(first, "Faulty get")).isEqualTo("12.75");
    }

    @Test
    void aDryRunFindsAFaultyMigration() {
        run(first, "Faulty add 12.75");

        var result = check("Faulty");

        assertThat(result.failed()).isEqualTo(1);
        assertThat(result.problems()).singleElement().asString().contains("Faulty-ada", "value of euros would change");
    }

    @Test
    void roundingErrorsAreNoLoss() {
        run(first, "Exact add 0.1", "Exact add 0.2");

        assertThat(check("Exact").isComplete()).isTrue();
        assertThat(run(migrating, "Exact add")).isEqualTo("130");
        assertThat(run(first, "Exact get")).isEqualTo("1.3");
    }

    @Test
    void aLossCanBeAllowed() {
        run(first, "Lossy add 12.75");

        assertThat(check("Lossy").isComplete()).isTrue();
        assertThat(run(migrating, "Lossy add")).isEqualTo("1300");
    }

    @Test
    void aFieldThatTheMigrationDiscardsSurvivesChangesToItsOtherFields() {
        run(first, "Basket add 1.5", "Basket add 2");

        assertThat(run(migrating, "Basket add")).isEqualTo("[150, 200, 5]");

        assertThat(run(first, "Basket get")).isEqualTo("3for-ada");
    }

    @Test
    void anErasureRemovesAnOriginalThatWasStoredAsSensitive() {
        run(first, "Basket add 1.5");
        run(migrating, "Basket visit");
        assertThat(stored("/Basket-ada")).contains("for-ada");

        run(migrating, "Basket visit", "Basket erase");

        assertThat(stored("/Basket-ada")).contains("lines").doesNotContain("for-ada");
    }

    @Test
    void anErasureKeepsAnOriginalThatIsNotSensitiveAndSaysSo() {
        run(first, "Faulty add 12.75");

        try (var log = new CapturedLog()) {
            run(migrating, "Faulty erase", "Faulty visit");

            assertThat(log.lines()).anyMatch(each -> each.contains("is incomplete") && each.contains("@Revert"));
        }

        assertThat(run(first, "Faulty get")).isEqualTo("12.75");
    }

    @Test
    void anErasureReplacesOnlyTheSensitiveAndTheClearedPartsOfAnOriginal() {
        run(first, "Client add");
        run(migrating, "Client visit");
        assertThat(stored("/Client-ada")).contains("Lovelace");

        run(migrating, "Client forget", "Client visit");

        assertThat(stored("/Client-ada")).doesNotContain("Lovelace", "birthday");
        assertThat(run(first, "Client get")).isEqualTo("[Bill[payer=, memo=, euros=12.75]]");
    }

    @Test
    void anErasureFailsIfTheOriginalElementsCannotBeMatchedWithTheRemainingOnes() {
        run(first, "Client add", "Client add");

        assertRefused("Client add", "the stored value of bills would change");

        assertThat(run(first, "Client get")).contains("12.75], Bill[");
    }

    @Test
    void aRollbackRestoresTheOrderOfAQueue() {
        run(first, "Jobs add queue");

        assertThat(check("Jobs").problems()).singleElement().asString().contains("value of queue would change");
        assertThat(run(migrating, "Jobs visit")).isEqualTo("[1, 2]");
        assertRefused("Jobs add", "the stored value of queue would change");

        assertThat(run(first, "Jobs get")).isEqualTo("[2, 1]");
    }

    @Test
    void theOrderOfANestedListCountsButNotThatOfASet() {
        run(first, "Jobs add tags");
        assertThat(check("Jobs").isComplete()).isTrue();

        run(first, "Jobs add steps");
        assertThat(check("Jobs").problems()).singleElement().asString().contains("value of plan would change");
    }

    @Test
    void aQueueCanBeChangedUnlessRevertingWouldReorderIt() {
        run(first, "Tasks add");

        run(migrating, "Tasks add 3");
        assertRefused("Tasks add 1", "the value of queue would change");

        assertThat(run(first, "Tasks get")).isEqualTo("[2, 3]");
    }

    @Test
    void anOriginalIsNotCombinedWithAFieldThatHasChanged() {
        run(first, "Area add");

        assertRefused("Area add", "the stored value of height would change");

        assertThat(run(first, "Area get")).isEqualTo("0x4");
    }

    @Test
    void aMigrationGetsTheInitialValueThatAnActorHasReported() {
        run(first, "Account add");
        assertThat(run(withOverdraft, "Account get")).isEqualTo("100");

        assertThat(check("Account").isComplete()).isTrue();
        assertThat(run(migrating, "Account get")).isEqualTo("10000");
    }

    @Test
    void readingAnActorWithoutAStateStoresNothing() {
        run(withOverdraft, "Account get");

        assertThat(stored("/Account-ada")).isEmpty();
    }

    @Test
    void aDryRunNamesAFieldThatAnIdleActorLacks() {
        run(first, "Account add");

        var result = check("Account");

        assertThat(result.failed()).isZero();
        assertThat(result.problems()).singleElement().asString().contains("Account-ada", "null or zero for overdraft");
    }

    @Test
    void aMigrationCanSupplyTheValueOfAMissingField() {
        run(first, "Careful add");

        assertThat(check("Careful").isComplete()).isTrue();
        assertThat(run(migrating, "Careful get")).isEqualTo("10000");
    }

    @Test
    void aMigrationRunsWithoutAnyOfItsFieldsIfAllAreDefaulted() {
        run(first, "Loan add");

        assertThat(run(migrating, "Loan get")).isEqualTo("10000");
    }

    @Test
    void aSagaIsKnownByItsOwnClassName() {
        for (var name : List.of("Travel.Trip", "app.Travel$Trip", "Travel_TripSaga")) {
            assertThat(check(name).isComplete()).as(name).isTrue();
        }
    }
}
