package dev.casty.journal.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.depth.Slow;
import dev.casty.journal.tool.console.ExitStatus;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands on a database that has lost rows of an actor. */
@Slow
class MissingRowsTest {
    private static final String NEWEST_ROW =
            "DELETE FROM casty_entry WHERE sequence = (SELECT max(sequence) FROM casty_entry)";

    @TempDir
    Path directory;

    private final String url = TestServer.url();

    private ActorSystem start() {
        return ActorSystem.builder()
                .askTimeout(Duration.ofMinutes(1))
                .journal(TestServer.journal(url))
                .build();
    }

    private static void edit(ActorSystem system, Basket.Edit edit) {
        system.actor("basket", BasketRef.spec()).ask(edit);
    }

    /** Leaves a first row that is a large snapshot, rows of three changes each, and a tail. */
    @BeforeEach
    void fill() {
        try (var system = start()) {
            edit(system, new Basket.Edit(basket -> basket.notes.add("first")));
            edit(system, new Basket.Edit(basket -> basket.notes.add("x".repeat(20_000))));
            for (int i = 0; i < 10; i++) {
                edit(system, new Basket.Edit(basket -> basket.notes.add("x".repeat(250))));
            }
        }
    }

    private int notes() {
        var count = new AtomicInteger();
        try (var system = start()) {
            edit(system, new Basket.Edit(basket -> count.set(basket.notes.size())));
        }
        return count.get();
    }

    private void sql(String sql) throws SQLException {
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            assertThat(statement.executeUpdate(sql.replace("casty_", url.substring(url.lastIndexOf('=') + 1))))
                    .isPositive();
        }
    }

    private Run run(String... arguments) {
        return Run.of(directory, arguments);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                NEWEST_ROW,
                "DELETE FROM casty_entry WHERE sequence = (SELECT min(sequence) FROM casty_entry)",
                "UPDATE casty_actor SET tail = NULL",
                "DELETE FROM casty_actor"
            })
    void aDamagedStateIsNeitherStartedNorCopied(String damage) throws SQLException {
        assertThat(run("verify", url).out()).endsWith("whole\n");
        sql(damage);

        var verified = run("verify", url);

        assertThat(verified.out()).contains("DAMAGED: /basket");
        assertThat(verified.status()).isEqualTo(ExitStatus.DAMAGED);
        assertThatThrownBy(this::notes).hasStackTraceContaining("the state of /basket is damaged");
        assertThat(run("copy", url, directory.resolve("copy").toString()).status())
                .isNotZero();
        assertThat(run("delete", url, "/basket").err()).contains("add --yes");
    }

    @ParameterizedTest
    @ValueSource(strings = {NEWEST_ROW, "DELETE FROM casty_actor"})
    void whatRemainsCanBeExportedAndImported(String damage) throws SQLException {
        var file = directory.resolve("state.txt").toString();
        sql(damage);

        assertThat(run("export", url, "/basket", file).out()).contains("the file may lack changes");
        assertThat(run("delete", url, "/basket", "--yes").out()).contains("It was damaged");
        assertThat(run("import", url, file).err()).isEmpty();

        assertThat(run("verify", url).out()).endsWith("whole\n");
        assertThat(notes()).isBetween(2, 11);
    }

    @Test
    void aGapThatMayBeHarmlessIsListedWithoutFailing() throws SQLException {
        sql("UPDATE casty_actor SET sequence = sequence + 1");

        var verified = run("verify", url);

        assertThat(verified.out()).contains("UNCERTAIN: /basket").doesNotContain("whole");
        assertThat(verified.status()).isZero();
        assertThat(notes()).isEqualTo(12);
    }
}
