package dev.casty.journal.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.ReplyTo;
import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Prefix;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands show remembered requests and open calls, and an export keeps them. */
class RequestsAndCallsTest {
    @Actor
    @Durable
    @Prefix("Counter")
    static final class Counter {
        record Next() {}

        record Ignore() {}

        int count;

        @On
        int next(Next order, CounterContext ctx) {
            ctx.call(ctx.self(), new Ignore(), Duration.ofDays(1));
            return ++count;
        }

        @On
        void ignore(Ignore order, ReplyTo<String> never) {}

        @OnResult(Counter.class)
        void ignored(Ignore call, Result<String> result) {}
    }

    @TempDir
    Path directory;

    private Path journal;

    @BeforeEach
    void leaveARequestAndACall() {
        journal = directory.resolve("journal");
        assertThat(next(journal, "first")).isOne();
    }

    private static int next(Path journal, String id) {
        var builder = ActorSystem.builder().askTimeout(Duration.ofMinutes(1));
        try (var system = builder.journal(Shop.journal(journal)).build()) {
            return system.actor("counter", CounterRef.spec()).once(id).ask(new Counter.Next());
        }
    }

    private String run(Object... args) {
        var run = Run.of(directory, Stream.of(args).map(Object::toString).toArray(String[]::new));
        assertThat(run.status()).as(run.err()).isZero();
        return run.out();
    }

    @Test
    void showListsThem() {
        assertThat(run("show", journal, "/counter"))
                .containsPattern("open calls:\\s+\\S+ to /counter: \\S+Ignore, pending, deadline")
                .containsPattern("id:first: \\S+Next, done, until");
    }

    @Test
    void anImportKeepsThemAndTheirMarker() throws IOException {
        var file = directory.resolve("state.txt");
        var other = Files.createDirectory(directory.resolve("other"));
        run("export", journal, "/counter", file);
        run("import", other, file);

        assertThat(run("show", other, "/counter")).contains("open calls:");
        try (var open = Shop.journal(other).open()) {
            assertThat(new String(open.read("/counter").entries().getFirst().payload(), StandardCharsets.ISO_8859_1))
                    .contains("(Casty with calls and events)");
        }
        assertThat(next(other, "first")).isOne();
        assertThat(next(other, "second")).isEqualTo(2);
    }

    @Test
    void aDeletionKeepsTheIdsButNotTheFields() {
        assertThat(next(journal, "second")).isEqualTo(2);

        assertThat(run("delete", journal, "/counter", "--yes")).contains("A tombstone keeps");

        assertThat(Run.of(directory, "delete", journal.toString(), "/counter", "--yes")
                        .err())
                .contains("already deleted", "--purge");
        assertThat(next(journal, "second")).isEqualTo(2);
        assertThat(next(journal, "third")).isOne();
    }

    @Test
    void aPurgeKeepsNothing() {
        assertThat(next(journal, "second")).isEqualTo(2);

        run("delete", journal, "/counter", "--yes", "--purge");

        assertThat(next(journal, "second")).isOne();
    }

    @Test
    void entriesAreShownWithoutTheirMarkers() {
        assertThat(run("show", journal, "/counter", "--entries"))
                .contains("\"@requests\"")
                .doesNotContain("(Casty with");
    }
}
