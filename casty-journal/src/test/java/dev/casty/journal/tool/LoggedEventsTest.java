package dev.casty.journal.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.EventLog;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.depth.Slow;
import dev.casty.postgres.PostgresOutbox;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands find the events of which a state has only the positions. */
@Slow
class LoggedEventsTest {
    @Actor
    @Durable
    @Emits(value = Diary.Note.class, keep = 2)
    @EventLog
    @Prefix("Diary")
    static final class Diary {
        record Note(String text) {}

        int notes;

        @On
        int write(Note note, DiaryContext ctx) {
            ctx.emit(note);
            return ++notes;
        }
    }

    @Actor
    @Durable
    @Keyed("inbox")
    @Prefix("Inbox")
    static final class Inbox {
        int notes;

        Inbox(int number) {}

        @On
        void take(Diary.Note note) {
            notes++;
        }
    }

    @TempDir
    Path directory;

    private String run(String... args) {
        var run = Run.of(directory, args);
        assertThat(run.status()).as(run.err()).isZero();
        return run.out();
    }

    private String eventsIn(String journal) {
        var shown = run("show", journal, "/diary");
        return shown.substring(shown.indexOf("events:"));
    }

    @Test
    void aCopyThatWouldLackOutboxMessagesNeedsAConfirmation() throws SQLException {
        var url = TestServer.url();
        var journal = TestServer.journal(url);
        try (var system = ActorSystem.builder().journal(journal).build();
                var outbox = PostgresOutbox.open(journal, system);
                var connection = DriverManager.getConnection(url)) {
            connection.setAutoCommit(false);
            outbox.deliverTo(connection, InboxRef.of(system, 1)).send(new Diary.Note("Monday"));
            connection.commit();
        }

        var files = directory.resolve("files").toString();
        assertThat(Run.of(directory, "copy", url, files).err()).contains("nothing was copied", "1 outbox message");
        assertThat(run("copy", url, files, "--yes")).contains("the copy lacks 1 outbox message");
    }

    @Test
    void aCopyHasTheEventsThatAreKeptForReaders() {
        var url = TestServer.url();
        var builder = ActorSystem.builder().askTimeout(Duration.ofSeconds(30));
        try (var system = builder.journal(TestServer.journal(url)).build()) {
            var diary = system.actor("diary", DiaryRef.spec());
            diary.ask(new Diary.Note("Monday"));
            diary.ask(new Diary.Note("Tuesday"));
            diary.ask(new Diary.Note("Wednesday"));
        }
        var files = directory.resolve("files").toString();

        assertThat(run("copy", url, files)).contains("Warning: a copy has no event log");

        assertThat(eventsIn(url)).contains("Tuesday", "Wednesday").doesNotContain("Monday");
        assertThat(eventsIn(files)).isEqualTo(eventsIn(url));
    }
}
