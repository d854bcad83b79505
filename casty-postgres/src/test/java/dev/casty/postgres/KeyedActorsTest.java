package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorContext;
import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Queryable;
import dev.casty.cluster.DevelopmentCluster;
import dev.casty.depth.Slow;
import dev.casty.journal.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeyedActorsTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final List<String> KEYS = List.of(
            "a",
            "a/b",
            "a b",
            "\uD83D\uDED2",
            "\uFFFD",
            "'; DROP TABLE casty_actor; --",
            "_%\\",
            "\0",
            "{\"a\",b}",
            "NULL");

    @Actor
    @Durable
    @Keyed("note")
    @Queryable
    @Prefix("Note")
    static final class Note {
        record Write() {}

        record Key() {}

        record Delete() {}

        final String key;
        int writes;

        Note(String key) {
            this.key = key;
        }

        @On
        void write(Write order) {
            writes++;
        }

        @On
        String key(Key query) {
            return key;
        }

        @On
        void delete(Delete order, ActorContext<?> ctx) {
            ctx.deleteState();
        }
    }

    @Actor
    @Durable
    @Keyed("margin-note")
    @Queryable
    @Prefix("MarginNote")
    static final class MarginNote {
        int writes;

        MarginNote(String book, int page) {}

        @On
        void write(Note.Write order) {
            writes++;
        }
    }

    private final Sql sql = new Sql();

    private void assertKeysRoundTrip(ActorSystem writer, ActorSystem reader) {
        KEYS.forEach(key -> NoteRef.of(writer, key).ask(new Note.Write(), TIMEOUT));
        NoteRef.of(writer, "deleted").ask(new Note.Write(), TIMEOUT);
        NoteRef.of(writer, "deleted").ask(new Note.Delete(), TIMEOUT);
        NoteRef.of(writer, "only read").ask(new Note.Key(), TIMEOUT);

        assertThat(KEYS).allMatch(key -> NoteRef.find(reader, key).isPresent());
        assertThat(NoteRef.find(reader, "_")).isEmpty();
        assertThat(NoteRef.all(reader).map(each -> each.ask(new Note.Key(), TIMEOUT)))
                .containsExactlyInAnyOrderElementsOf(KEYS);
        assertThat(sql.run("SELECT actor_key[1] FROM $.casty_state"))
                .containsExactlyInAnyOrderElementsOf(
                        KEYS.stream().map(key -> key.replace('\0', '\uFFFD')).toList());
    }

    @Test
    void keysRoundTripInALocalSystem() {
        try (var system =
                ActorSystem.builder().journal(sql.journal()).askTimeout(TIMEOUT).build()) {
            assertKeysRoundTrip(system, system);
        }
    }

    @Test
    @Slow
    void keysRoundTripInACluster() {
        try (var cluster = DevelopmentCluster.startWithSharedJournal(
                2, sql.journal(), config -> config.lease(Duration.ofSeconds(10)).suspicionMultiplier(50))) {
            assertKeysRoundTrip(cluster.node(0), cluster.node(1));
        }
    }

    @Test
    void aProgramRunsWithoutTheKeyColumnAndARefreshFillsIt() {
        sql.createTables(4);
        try (var system = ActorSystem.builder()
                .journal(sql.journal().migrate(false))
                .askTimeout(TIMEOUT)
                .build()) {
            MarginNoteRef.of(system, "a,b", 7).ask(new Note.Write());
            system.actor("not a key", NoteRef.spec("a")).ask(new Note.Write());
        }
        assertThat(sql.journal().migrate(false).refreshStates()).isZero();

        assertThat(sql.journal().refreshStates()).isOne();

        assertThat(sql.run("SELECT array_to_string(actor_key, '|') FROM $.casty_state ORDER BY key"))
                .containsExactly("a,b|7", null);
    }

    @Test
    void pagesContainExactlyTheKeysWithThePrefix() {
        var matching = List.of("/a_", "/a_1", "/a_2", "/a_\uFFFD", "/a_\uD83D\uDED2");
        try (var journal = TestDatabase.journal().open()) {
            Stream.concat(matching.stream(), Stream.of("/a", "/a^", "/ab", "/b"))
                    .forEach(key -> journal.append(
                            key, 1, Entry.Kind.SNAPSHOT, new byte[] {0}, new FutureReceipt(new CompletableFuture<>())));
            matching.forEach(journal::read);
            var listed = new ArrayList<String>();

            var cursor = "";
            do {
                var page = journal.listKeys("/a_", cursor, 2).join();
                listed.addAll(page.keys());
                cursor = page.next();
            } while (!cursor.isEmpty());

            assertThat(listed).isEqualTo(matching);
        }
    }
}
