package dev.casty.tests.readmodels;

import static dev.casty.tests.readmodels.ProjectionIdentityTest.assertSuspended;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.depth.CapturedLog;
import dev.casty.depth.Slow;
import dev.casty.journal.JournalException;
import dev.casty.postgres.PostgresJournal;
import dev.casty.postgres.PostgresOutbox;
import dev.casty.tests.fixtures.TestSchema;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Changes the tables as logical replication and partial restores do. */
@Slow
class LogReconciliationTest {
    private static final String NAME = "sales.sql";
    private static final String RESET_SEQUENCE = "ALTER TABLE casty_event ALTER id RESTART;";
    private static final String MOVE_OUTBOX =
            "DELETE FROM casty_outbox WHERE position = 1; ALTER TABLE casty_outbox ALTER position RESTART";
    private static final String PURGE =
            "DELETE FROM casty_event; UPDATE casty_retention SET (checked_to, is_purged) = (3, true) WHERE"
                    + " emitter_type = '"
                    + Till.class.getName() + "';";

    private final TestSchema schema = TestSchema.create();
    private final SalesInSql sales = new SalesInSql(schema);

    private List<String> sell(ActorSystem system, int times) {
        TillRef.of(system, 1).ask(new Till.Sell(times));
        assertThat(system.projections().await(NAME, Duration.ofMinutes(1))).isTrue();
        return schema.strings("SELECT serial FROM sale ORDER BY arrival");
    }

    private ActorSystem start() {
        var system = schema.start();
        system.projections().start(new SalesInSqlProjector(sales));
        return system;
    }

    private void sellThreeAndStop() {
        try (var system = start()) {
            sell(system, 3);
        }
    }

    /** Returns the journal of a user who may change the rows, but has no privileges on the sequences. */
    private PostgresJournal unprivileged() {
        schema.execute(
                "CREATE ROLE %1$s LOGIN; GRANT USAGE ON SCHEMA %1$s TO %1$s; GRANT ALL ON ALL TABLES IN SCHEMA %1$s TO %1$s"
                        .formatted(schema.name()));
        return PostgresJournal.at(schema.url().replaceFirst("user=\\w+", "user=" + schema.name()))
                .schema(schema.name())
                .migrate(false);
    }

    @Test
    void theSequenceIsAdvancedAtStartupBeyondTheEventsAndThePositions() {
        sellThreeAndStop();
        schema.execute(PURGE + RESET_SEQUENCE);
        try (var system = start()) {
            assertThat(sell(system, 1)).containsExactly("1", "2", "3", "4");
        }
        schema.execute(RESET_SEQUENCE);
        try (var system = start()) {
            assertThat(sell(system, 1)).containsExactly("1", "2", "3", "4", "5");
        }
    }

    @Test
    void theSequenceIsAdvancedAfterAReconnect() {
        try (var system = start()) {
            sell(system, 3);
            schema.execute(PURGE + RESET_SEQUENCE
                    + "SELECT pg_terminate_backend(backend, 10000) FROM casty_writer WHERE id = 0");
            assertThat(sell(system, 1)).containsExactly("1", "2", "3", "4");
        }
    }

    /** Behind a pooler, the connections survive a move. */
    @Test
    void noEventGetsAUsedIdOnAConnectionThatOutlivesItsSequence() {
        try (var system = schema.start()) {
            TillRef.of(system, 1).ask(new Till.Sell(3));
            schema.execute("DELETE FROM casty_event WHERE id = 1;" + RESET_SEQUENCE);
            TillRef.of(system, 1).ask(new Till.Sell(1));
            assertThat(schema.strings("SELECT id FROM casty_event ORDER BY id")).containsExactly("2", "3", "4");
        }
    }

    /** An event was logged before the move was noticed, with an id that the retention of another class had freed. */
    @Test
    void aProjectionIsSuspendedIfAnEventIsYoungerThanTheEndOfTheLog() {
        sellThreeAndStop();
        schema.execute("UPDATE casty_event SET emitted_at = now() + interval '1 second' WHERE id = 1;"
                + "SELECT setval('casty_event_id_seq', 1)");
        try (var system = start()) {
            assertSuspended(system, NAME, "has skipped events");
        }
    }

    @Test
    void aProjectionThatHasAlreadySkippedEventsIsSuspended() {
        try (var system = start()) {
            sell(system, 3);
            schema.execute("CREATE TABLE late AS SELECT * FROM casty_event WHERE id = 1;" + PURGE + RESET_SEQUENCE
                    + "INSERT INTO casty_event SELECT * FROM late; SELECT nextval('casty_event_id_seq')");
            assertSuspended(system, NAME, "has skipped events");

            schema.execute(
                    "UPDATE casty_projection SET emitters = array_remove(emitters, '(suspended: skipped events)')");
            assertThat(sell(system, 1)).containsExactly("1", "2", "3", "4");
        }
    }

    @Test
    void aUserWithoutPrivilegesOnTheSequenceStartsOnlyIfItIsAhead() {
        sellThreeAndStop();
        var builder = ActorSystem.builder().journal(unprivileged());
        builder.build().close();
        assertThat(schema.strings("SELECT count(*) FROM casty_event")).containsExactly("3");

        for (var move : List.of(RESET_SEQUENCE, PURGE + RESET_SEQUENCE)) {
            schema.execute(move);
            assertThatThrownBy(builder::build)
                    .isInstanceOf(JournalException.class)
                    .satisfies(
                            refusal -> schema.execute(refusal.getMessage().replaceFirst(".*let its owner run: ", "")));
            builder.build().close();
        }
    }

    @Test
    void aLogThatIsNewerThanTheStatesIsRefusedUntilItsUndoneEventsAreDeleted() {
        sellThreeAndStop();
        start().close();
        var tables = List.of("actor", "entry", "writer");
        tables.forEach(each -> schema.execute("CREATE TABLE dump_%1$s AS TABLE casty_%1$s".formatted(each)));
        sellThreeAndStop();
        start().close();
        schema.execute("TRUNCATE casty_actor, casty_entry, casty_writer CASCADE");
        tables.forEach(each -> schema.execute("INSERT INTO casty_%1$s TABLE dump_%1$s".formatted(each)));

        assertThatThrownBy(schema::start).hasMessageContainingAll("event log is newer", "WHERE id > 3");

        schema.execute("DELETE FROM casty_event WHERE id > 3");
        try (var system = start()) {
            assertSuspended(system, NAME, "restored separately");
            system.projections().rebuild(NAME);
            assertThat(sell(system, 1)).containsExactly("1", "2", "3", "4");
        }
    }

    @Test
    void anOperatorCanKeepALogThatTheStatesDoNotKnow() {
        sellThreeAndStop();
        schema.execute("DELETE FROM casty_writer WHERE id = -3");
        assertThatThrownBy(schema::start).hasMessageContainingAll("event log is newer", "WHERE id > 0");

        schema.execute("DELETE FROM casty_retention WHERE emitter_type = '(checkpoint)'");
        try (var system = start()) {
            assertThat(sell(system, 1)).containsExactly("1", "2", "3", "4");
        }
    }

    @Test
    void aLogThatIsOlderThanTheStatesSuspendsItsProjections() {
        sellThreeAndStop();
        schema.execute("UPDATE casty_writer SET session = 10 WHERE id = -3");
        try (var system = start()) {
            assertSuspended(system, NAME, "restored separately");
        }
    }

    @Test
    void aPositionThatHasOutlivedItsLogSuspendsItsProjection() {
        sellThreeAndStop();
        schema.execute(
                "TRUNCATE casty_event, casty_retention RESTART IDENTITY; DELETE FROM casty_writer WHERE id = -3");
        try (var system = start()) {
            assertSuspended(system, NAME, "restored separately");
        }
    }

    @Test
    void theRetentionDoesNotPassAnIdThatMayStillBeCommitted() {
        try (var system = schema.start()) {
            SensorRef.of(system, "a").ask(new Sensor.Reading(1));
            schema.execute("SELECT nextval('casty_event_id_seq')");
            SensorRef.of(system, "a").ask(new Sensor.Reading(3));
        }
        schema.execute("UPDATE casty_event SET emitted_at = now() - interval '2 days' WHERE id = 1");
        try (var system = schema.start()) {
            await().until(() ->
                    SensorRef.of(system, "a").history().page(9).items().size() == 1);
            assertThat(schema.strings("SELECT checked_to FROM casty_retention WHERE is_purged"))
                    .containsExactly("1");
        }
    }

    private void enqueue(PostgresOutbox outbox, ActorSystem system, int times) throws SQLException {
        try (var connection = schema.connect()) {
            connection.setAutoCommit(false);
            for (int i = 0; i < times; i++) {
                outbox.deliverTo(connection, SensorRef.of(system, "a")).send(new Sensor.Reading(i));
            }
            connection.commit();
        }
    }

    private void copyOutboxWithoutItsSequence() throws SQLException {
        var journal = schema.journal();
        try (var system = ActorSystem.builder().journal(journal).build();
                var outbox = PostgresOutbox.open(journal, system)) {
            enqueue(outbox, system, 3);
        }
        schema.execute(MOVE_OUTBOX);
    }

    @Test
    void newOutboxMessagesFollowTheCopiedOnes() throws SQLException {
        copyOutboxWithoutItsSequence();
        var journal = schema.journal();
        try (var system = ActorSystem.builder().journal(journal).build();
                var outbox = PostgresOutbox.open(journal, system)) {
            enqueue(outbox, system, 2);
            assertThat(schema.strings("SELECT position FROM casty_outbox ORDER BY enqueued_at"))
                    .containsExactly("2", "3", "1000004", "1000005");
        }
    }

    @Test
    void theFirstMessageAfterAMoveAdvancesTheSequenceAlthoughItsTransactionLocksTheTable() throws SQLException {
        var journal = schema.journal();
        try (var system = ActorSystem.builder().journal(journal).build();
                var outbox = PostgresOutbox.open(journal, system)) {
            enqueue(outbox, system, 3);
            schema.execute(MOVE_OUTBOX);
            enqueue(outbox, system, 2);
            assertThat(schema.strings("SELECT position FROM casty_outbox ORDER BY enqueued_at"))
                    .containsExactly("2", "3", "1000004", "1000005");
        }
    }

    @Test
    void theOutboxAdvancesItsSequenceAfterAReconnect() {
        var journal = PostgresJournal.at(schema.url() + "&ApplicationName=" + schema.name())
                .schema(schema.name());
        try (var system = ActorSystem.builder().journal(journal).build();
                var outbox = PostgresOutbox.start(journal, system)) {
            schema.execute(
                    "INSERT INTO casty_outbox (position, receiver, receiver_type, message_type, signature, payload,"
                            + " retry_at) VALUES (50, 'a', 'b', 'c', '', '', 'infinity')");
            schema.execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = '"
                    + schema.name() + "'");
            outbox.wake();
            await().untilAsserted(() -> assertThat(schema.strings("SELECT last_value FROM casty_outbox_position_seq"))
                    .containsExactly("1000050"));
        }
    }

    @Test
    void anOutboxThatCannotAdvanceItsSequenceRefusesMessagesUntilItHasDrained() throws SQLException {
        copyOutboxWithoutItsSequence();
        var journal = unprivileged();
        try (var log = new CapturedLog();
                var system = ActorSystem.builder().journal(journal).build();
                var outbox = PostgresOutbox.open(journal, system)) {
            assertThat(log.lines()).anyMatch(line -> line.contains("are refused") && line.contains("setval"));
            assertThatThrownBy(() -> enqueue(outbox, system, 1))
                    .isInstanceOf(JournalException.class)
                    .hasMessageContaining("setval");

            outbox.startRelay();
            assertThat(system.health().toString()).contains("the outbox has a sequence that is behind");
            await().until(() -> schema.strings("SELECT id FROM casty_outbox").isEmpty());
            enqueue(outbox, system, 1);
            assertThat(system.health().toString()).doesNotContain("sequence");
        }
    }
}
