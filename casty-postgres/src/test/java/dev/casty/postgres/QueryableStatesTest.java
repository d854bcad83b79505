package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.CapturedLog;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.postgres.journal.batch.NullStateLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that the table of queryable states matches the actors' state. */
@Slow
class QueryableStatesTest {
    private final String schema = TestDatabase.schema();
    private final PostgresJournal journal =
            PostgresJournal.at(TestDatabase.url()).schema(schema);

    /** Returns the first column of a query's result; {@code $} stands for the table. */
    private List<String> query(String statement, String... parameters) {
        try (var connection = DriverManager.getConnection(TestDatabase.url());
                var question = connection.prepareStatement(statement.replace("$", schema + ".casty_state"))) {
            for (int i = 0; i < parameters.length; i++) {
                question.setString(i + 1, parameters[i]);
            }
            var answers = new ArrayList<String>();
            if (question.execute()) {
                try (var found = question.getResultSet()) {
                    while (found.next()) {
                        answers.add(found.getString(1));
                    }
                }
            }
            return answers;
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private void assertUpToDate() {
        assertThat(journal.refreshStates())
                .as("states that were missing or wrong")
                .isZero();
    }

    private ParcelRef parcel(ActorSystem system, String name) {
        return system.actor(name, ParcelRef.spec());
    }

    private ActorSystem system() {
        return ActorSystem.builder()
                .askTimeout(Duration.ofMinutes(1))
                .journal(journal)
                .build();
    }

    @Test
    void theGuidesQueriesFindTheUnpaidCarts() {
        try (var system = system()) {
            for (int i = 0; i < 10; i++) {
                CartRef cart = system.actor("cart-" + i, CartRef.spec());
                cart.ask(new Cart.Add("tea", i + 1));
                if (i % 3 != 0) {
                    cart.ask(new Cart.Pay());
                }
            }
            var ofTheGuide = questionsOfTheGuide();
            assertThat(query(ofTheGuide.removeFirst())).containsExactly("/cart-0", "/cart-3", "/cart-6", "/cart-9");
            assertThat(ofTheGuide)
                    .hasSize(2)
                    .allSatisfy(index -> assertThat(query(index)).isEmpty());
            assertThat(query("SELECT sum((state->'items'->>'tea')::int) FROM $"))
                    .containsExactly("55");
        }
        assertUpToDate();
    }

    private static List<String> questionsOfTheGuide() {
        try (var file = QueryableStatesTest.class.getResourceAsStream("/questions.sql")) {
            var text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
            return Stream.of(text.split(";\n"))
                    .filter(each -> each.contains("casty_state"))
                    .map(each -> each.replace("casty_state", "$"))
                    .collect(Collectors.toCollection(ArrayList::new));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void onlyQueryableFieldsAreStoredAndNothingSensitive() {
        try (var system = system()) {
            parcel(system, "p").ask(new Parcel.Send("Oslo"));
        }
        assertThat(query("SELECT type || ' ' || behavior FROM $")).containsExactly("shop.Parcel Sent");
        assertThat(query("SELECT state FROM $ WHERE state = ?::jsonb", """
            {"notes": {}, "grams": 0.0, "price": 0, "address": {"city": "Oslo"}, "sent": "2026-12-24T18:00:00Z"}\
            """)).hasSize(1);
        assertUpToDate();
    }

    @Test
    void aClassThatIsNotQueryableHasNoRow() {
        try (var system = system()) {
            AccountRef account = system.actor("a", AccountRef.spec());
            account.ask(new Account.Pay(1));
        }
        assertThat(query("SELECT key FROM $")).isEmpty();
        assertUpToDate();
    }

    @Test
    void theRowIsDeletedWithTheStateAndRecreatedWithTheNext() {
        try (var system = system()) {
            for (int i = 1; i <= 20; i++) {
                parcel(system, "p").ask(new Parcel.Weigh(i));
                assertThat(query("SELECT state->>'grams' FROM $")).containsExactly(i + ".0");
                parcel(system, "p").ask(new Parcel.Burn());
                assertThat(query("SELECT key FROM $")).isEmpty();
            }
        }
        assertUpToDate();
    }

    @Test
    void anyTextAndAnyNumberCanBeWritten() {
        Seeds.once(seed -> {
            var random = new Random(seed);
            try (var system = system()) {
                for (int round = 0; round < Depth.scaled(500); round++) {
                    // The prefix keeps keys distinct that differ only in replaced characters.
                    var key = round + strangeText(random);
                    var note = strangeText(random);
                    var name = "p" + round % 10;
                    parcel(system, name).ask(new Parcel.Write(note, key));
                    assertThat(query("SELECT state->'notes'->>? FROM $ WHERE key = ?", sanitized(key), "/" + name))
                            .containsExactly(sanitized(note));
                }
                for (double grams : new double[] {
                    Double.NaN, Double.NEGATIVE_INFINITY, -0.0, Double.MIN_VALUE, -Double.MAX_VALUE, 1e21, 0.1
                }) {
                    parcel(system, "n").ask(new Parcel.Weigh(grams));
                    assertThat(query("SELECT encode(float8send((state->>'grams')::float8), 'hex') FROM $ WHERE"
                                    + " key = '/n'"))
                            .singleElement()
                            .satisfies(each -> assertThat(Double.valueOf(
                                            Double.longBitsToDouble(Long.parseUnsignedLong(each, 16)) + 0.0))
                                    .isEqualTo(Double.valueOf(grams + 0.0)));
                }
                for (var price : List.of("1E+19000", "-1E-16383", "1E-16384", "12.50", "9".repeat(19_000))) {
                    parcel(system, "n").ask(new Parcel.Price(new BigDecimal(price)));
                    assertThat(query("SELECT state->>'price' FROM $ WHERE key = '/n'"))
                            .singleElement()
                            .satisfies(each -> assertThat(new BigDecimal(each)).isEqualByComparingTo(price));
                }
            }
            assertThat(query("SELECT key FROM $ WHERE state IS NULL")).isEmpty();
            assertUpToDate();
        });
    }

    private static String strangeText(Random random) {
        var text = new StringBuilder();
        for (int left = random.nextInt(12); left > 0; left--) {
            text.append(
                    switch (random.nextInt(6)) {
                        case 0 -> "\0";
                        case 1 -> "" + (char) random.nextInt(0x20);
                        case 2 -> "" + (char) (Character.MIN_SURROGATE + random.nextInt(0x800));
                        case 3 -> Character.toString(0x10000 + random.nextInt(0x100000));
                        case 4 -> "" + "\"\\'/{}[]:,$?".charAt(random.nextInt(12));
                        default -> "" + (char) random.nextInt(0xd800);
                    });
        }
        return text.toString();
    }

    /** Replaces the characters that PostgreSQL can't store. */
    private static String sanitized(String text) {
        var sanitized = new StringBuilder();
        text.codePoints()
                .map(each -> each == 0 || Character.getType(each) == Character.SURROGATE ? 0xfffd : each)
                .forEach(sanitized::appendCodePoint);
        return sanitized.toString();
    }

    @Test
    void aStateThatIsTooLargeIsNullUntilItIsSmaller() {
        try (var system = system()) {
            var parcel = parcel(system, "p");
            parcel.ask(new Parcel.Write("x".repeat(1 << 20), "large"), Duration.ofMinutes(1));
            assertThat(query("SELECT type FROM $ WHERE state IS NULL")).containsExactly("shop.Parcel");
            parcel.ask(new Parcel.Write("x".repeat(1000), "large"), Duration.ofMinutes(1));
            assertThat(query("SELECT length(state->'notes'->>'large') FROM $")).containsExactly("1000");
        }
        assertUpToDate();
    }

    @Test
    void theWriterAndABackfillEachWarnOfTheFirstStateThatIsTooLarge() {
        journal.refreshStates(); // creates the tables, but not the one that an automatic backfill needs
        var log = new CapturedLog(Level.WARN, NullStateLog.class.getName());
        var builder = ActorSystem.builder().askTimeout(Duration.ofMinutes(1));
        try (var system = builder.journal(journal.migrate(false)).build()) {
            parcel(system, "small").ask(new Parcel.Write("x", "large"));
            parcel(system, "heavy1").ask(new Parcel.Write("x".repeat(1 << 20), "large"));
            parcel(system, "heavy2").ask(new Parcel.Write("x".repeat(1 << 20), "large"));
            assertUpToDate();
        } finally {
            log.close();
        }
        assertThat(log.messages())
                .filteredOn(each -> each.contains("/heavy") || each.contains("/small"))
                .hasSize(2)
                .allSatisfy(each -> assertThat(each).contains("/heavy1", "shop.Parcel"));
    }

    @Test
    void anActorContinuesIfTheDatabaseRejectsItsQueryableState() {
        try (var system = system()) {
            parcel(system, "p").ask(new Parcel.Write("1", "number"));
            query("CREATE INDEX ON $ (((state->'notes'->>'number')::int))");
            parcel(system, "p").ask(new Parcel.Write("many", "number"));
            assertThat(query("SELECT type FROM $ WHERE state IS NULL")).containsExactly("shop.Parcel");
            query("ALTER TABLE $ ADD CHECK (state IS NOT NULL) NOT VALID");
            parcel(system, "p").ask(new Parcel.Write("more", "number"));
            assertThat(query("SELECT key FROM $")).isEmpty();
            parcel(system, "p").ask(new Parcel.Write("2", "number"));
            assertThat(query("SELECT state->'notes'->>'number' FROM $")).containsExactly("2");
        }
        assertUpToDate();
    }

    @Test
    void existingStatesCanBeBackfilledWhileTheSystemRuns() {
        journal.refreshStates(); // creates the tables, but not the one that an automatic backfill needs
        var builder = ActorSystem.builder().askTimeout(Duration.ofMinutes(1));
        try (var system = builder.journal(journal.migrate(false)).build()) {
            for (int i = 0; i < 120; i++) {
                parcel(system, "p" + i).ask(new Parcel.Weigh(i + 1));
            }
            query("DELETE FROM $ WHERE key <> '/p7'");
            query("UPDATE $ SET state = '{}'");
            assertThat(journal.refreshStates()).isEqualTo(120);
            assertThat(query("SELECT sum((state->>'grams')::float8) FROM $")).containsExactly("7260");
            parcel(system, "p1").ask(new Parcel.Weigh(2));
            assertThat(query("SELECT state->>'grams' FROM $ WHERE key = '/p1'")).containsExactly("2.0");
        }
        assertUpToDate();
    }

    @Test
    void actorsOfAClusterHaveRowsToo() {
        try (var system = ClusterSystem.start(NodeProcess.config(journal))) {
            CartRef cart = system.actor("cart", CartRef.spec().scope(ClusterScope.cluster()));
            await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptionsInstanceOf(AskException.class)
                    .untilAsserted(() -> cart.ask(new Cart.Pay()));
            assertThat(query("SELECT key FROM $ WHERE state = '{\"items\": {}, \"paid\": true}'"))
                    .containsExactly("shared:/cart");
            assertUpToDate();
        }
    }

    @Test
    void aMissingTableOfStatesIsCreatedOrNamed() {
        new Sql(TestDatabase.url(), schema).createTables(1);
        journal.upgradeTables();
        var reader = "reader_" + schema;
        query("CREATE ROLE " + reader + " LOGIN PASSWORD 'x'; GRANT USAGE ON SCHEMA " + schema + " TO " + reader
                + "; GRANT ALL ON ALL TABLES IN SCHEMA " + schema + " TO " + reader);
        var url = TestDatabase.url().replaceFirst("user=[^&]*", "user=" + reader);
        try {
            assertThatThrownBy(() -> PostgresJournal.at(url + "&password=x")
                            .schema(schema)
                            .open())
                    .isInstanceOf(JournalException.class)
                    .hasMessageContaining("casty_state\" doesn't exist")
                    .hasMessageContaining("PostgresJournal.script(1)");
        } finally {
            query("DROP OWNED BY " + reader + "; DROP ROLE " + reader);
        }
        try (var open = journal.open()) {
            Ledger.append(open, "/a", 1, Kind.CHANGE, "one").join();
        }
        assertThat(query("SELECT key FROM $")).isEmpty();
        assertThatThrownBy(() -> journal.script(99)).hasMessage("version must be from 0 to 4, but was 99");
    }
}
