package dev.casty.journal.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that pending reminders are shown and exported. */
class RemindersTest {
    @Actor
    @Durable
    static final class Clerk {
        record Begin() {}

        record Call(String whom) {}

        int calls;

        @On
        void begin(Begin order, RemindersTest_ClerkContext ctx) {
            ctx.remind("late", Instant.parse("2100-01-02T00:00:00Z"), new Call("Bob"));
            ctx.remind("gone", Duration.ofDays(1), new Call("nobody"));
            ctx.cancelReminder("gone");
            ctx.remindEvery("rent", Instant.parse("2100-01-01T00:00:00Z"), Duration.ofDays(30), new Call("Ada"));
        }

        @On
        void call(Call order) {
            calls++;
        }
    }

    @TempDir
    Path directory;

    private Path journal(String name) throws Exception {
        return Files.createDirectory(directory.resolve(name));
    }

    private Run run(String command, Object... more) {
        var arguments = new String[more.length + 1];
        arguments[0] = command;
        for (int i = 0; i < more.length; i++) {
            arguments[i + 1] = more[i].toString();
        }
        return Run.of(directory, arguments);
    }

    @Test
    void remindersAreShownListedAndExported() throws Exception {
        var journal = journal("one");
        try (var system = ActorSystem.builder()
                .askTimeout(Duration.ofMinutes(1))
                .journal(Shop.journal(journal))
                .build()) {
            system.actor("clerk", RemindersTest_ClerkRef.spec()).ask(new Clerk.Begin());
        }
        var shown = run("show", journal, "/clerk").out();
        assertThat(shown)
                .contains("class: dev.casty.journal.tool.RemindersTest$Clerk")
                .contains("reminders:")
                .contains("rent: 2100-01-01T00:00:00Z, and every PT720H")
                .contains("late: 2100-01-02T00:00:00Z")
                .doesNotContain("gone");
        assertThat(run("list", journal).out()).contains("to be woken at 2100-01-01T00:00:00Z");

        var file = directory.resolve("clerk.txt");
        var other = journal("other");
        assertThat(run("export", journal, "/clerk", file).status()).isZero();
        assertThat(run("import", other, file).status()).isZero();
        assertThat(run("show", other, "/clerk").out()).contains("rent: 2100-01-01T00:00:00Z, and every PT720H");
        assertThat(run("list", other).out()).contains("to be woken at 2100-01-01T00:00:00Z");
    }
}
