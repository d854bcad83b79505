package dev.casty.postgres;

import static dev.casty.postgres.Ledger.append;
import static dev.casty.postgres.Requests.answer;
import static dev.casty.postgres.Requests.find;
import static dev.casty.postgres.Requests.reply;
import static dev.casty.postgres.Requests.row;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.journal.WakeTime;
import dev.casty.postgres.journal.batch.PayloadChunks;
import dev.casty.runtime.storage.request.RequestRow;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The rows of {@code once} requests: their insertion, lookup, erasure and expiry. */
class RequestTableTest {
    private final Sql sql = new Sql();
    private final PostgresJournal journal = sql.journal().timeout(Eventually.LIMIT);

    private static RequestRow[] rows(String actor, int count, long expiresMillis) {
        return IntStream.range(0, count)
                .mapToObj(i -> row(actor, "id" + i, "paid", expiresMillis))
                .toArray(RequestRow[]::new);
    }

    @Test
    void aRowIsFoundAsItWasWrittenWhateverItsKeyIdAndSize() {
        var random = new Random(1);
        var longActor =
                "/" + random.ints(1999, 'a', 'z').mapToObj(Character::toString).collect(joining());
        var longId =
                random.ints(256, 0x4e00, 0x9000).mapToObj(Character::toString).collect(joining());
        var rows = List.of(
                row(longActor, longId, "long", 1_900_000_000_123L),
                row(longActor, "a\0b", ""),
                row(longActor, "a\\u0000b", "backslash"),
                row(longActor, "a\ud800", "surrogate"),
                row(longActor, "a?", "x".repeat(2 << 20)),
                row(longActor, "erased", "secret").erased());
        try (var open = journal.open()) {
            answer(open, 1, rows.toArray(RequestRow[]::new)).join();

            var lookups = rows.stream()
                    .map(each -> Requests.of(open).find(longActor, each.id()))
                    .toList();

            assertThat(lookups).map(each -> each.join().orElseThrow()).zipSatisfy(rows, (found, written) -> {
                assertThat(found.reply()).isEqualTo(written.reply());
                assertThat(found)
                        .usingRecursiveComparison()
                        .ignoringFields("reply")
                        .isEqualTo(written);
            });
            assertThat(find(open, longActor, "a")).isEmpty();
            assertThat(find(open, "/other", "erased")).isEmpty();
        }
    }

    /** A change of the hash would make every stored id unknown. */
    @Test
    void theHashOfARequestIsPartOfTheFormatAndTheSameInACluster() {
        try (var open = journal.open()) {
            answer(open, 1, row("shared:/a", "one", "paid")).join();

            assertThat(reply(find(open, "/a", "one"))).isEqualTo("paid");
            assertThat(sql.value("SELECT hash FROM $.casty_request")).isEqualTo("6a50dc85-8413-d05c-f63f-8bf7cdacd3f1");
        }
    }

    @Test
    void theGeneralStatementWritesRowsTooAndTheyOutliveTheState() {
        try (var open = journal.open()) {
            answer(open, 1, new byte[PayloadChunks.BYTES + 1], row("/a", "one", "paid"))
                    .join();
            append(open, "/a", 2, Kind.DELETION, "").join();

            assertThat(reply(find(open, "/a", "one"))).isEqualTo("paid");
        }
    }

    @Test
    void aSecondRowForAnIdFailsOnlyItsOwnActorAndARefusedEntryLeavesNoRow() throws SQLException {
        try (var open = journal.open()) {
            answer(open, 1, row("/a", "one", "first")).join();
            var blocker = sql.hold("SELECT FROM $.casty_actor FOR UPDATE");
            var _ = append(open, "/a", 2, Kind.CHANGE, "holds up the writer");
            Eventually.holds(() -> assertThat(sql.run("SELECT pid FROM pg_locks WHERE NOT granted"))
                    .isNotEmpty());

            var duplicate = answer(open, 3, row("/a", "one", "second"), row("/a", "two", "lost"));
            var other = answer(open, 1, row("/b", "one", "other"));
            var misplaced = answer(open, 7, row("/c", "one", "lost"));
            blocker.close();

            other.join();
            assertThatThrownBy(duplicate::join).hasMessageContaining("duplicate key");
            assertThatThrownBy(misplaced::join).hasMessageContaining("does not follow");
            assertThat(open.read("/a").sequence()).isEqualTo(2);
            assertThat(sql.run("SELECT convert_from(reply, 'UTF8') FROM $.casty_request"))
                    .containsExactlyInAnyOrder("first", "other");
        }
    }

    @Test
    void aLookupThatFailsIsNotTakenForAMissingRow() {
        try (var open = journal.timeout(Duration.ofMillis(300)).open()) {
            sql.run("ALTER TABLE $.casty_request RENAME TO elsewhere");

            assertThatThrownBy(() -> find(open, "/a", "one")).hasCauseInstanceOf(JournalException.class);
        }
    }

    @Test
    void anErasureClearsAllPagesOfOneActorAndKeepsItsIds() {
        try (var open = journal.open()) {
            answer(open, 1, row("/b", "id1", "paid")).join();
            answer(open, 1, row("/a", "void", "")).join();
            var _ = answer(open, 2, rows("/a", 2500, WakeTime.NEVER));

            Requests.of(open).erase("/a");

            assertThat(sql.run("SELECT actor FROM $.casty_request WHERE fingerprint IS NOT NULL OR length(reply) > 0"))
                    .containsExactly("/b");
            assertThat(sql.value("SELECT count(*) FROM $.casty_request")).isEqualTo("2502");
            assertThat(reply(find(open, "/a", "id1"))).isEqualTo("erased");
            assertThat(reply(find(open, "/a", "void"))).isEmpty();
        }
    }

    @Test
    void aRowIsDeletedOnceItHasExpiredByBothClocks() {
        long nextYear = System.currentTimeMillis() + Duration.ofDays(365).toMillis();
        var clock = new AtomicLong(1000);
        try (var open = journal.open()) {
            answer(open, 1, rows("/old", 2500, 1000)).join();
            answer(open, 1, row("/later", "id", "", 1001), row("/future", "id", "", nextYear))
                    .join();

            Requests.of(open).startExpiry(clock::get);
            Eventually.holds(() -> assertThat(sql.run("SELECT actor FROM $.casty_request"))
                    .containsExactlyInAnyOrder("/later", "/future"));

            clock.set(Long.MAX_VALUE);
            answer(open, 1, row("/behind-the-cursor", "id", "", 5)).join();
            Eventually.holds(() ->
                    assertThat(sql.run("SELECT actor FROM $.casty_request")).containsExactly("/future"));
        }
    }
}
