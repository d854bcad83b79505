package dev.casty.tests.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.Slow;
import dev.casty.postgres.PostgresJournal;
import dev.casty.tests.fixtures.TestSchema;
import dev.casty.tests.releases.ReleasedProgram;
import dev.casty.transaction.TransactionAbortedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rolling upgrade from a release that has no transactions. */
@Slow
class OlderNodeTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final int NOTES = 40;

    @Test
    void aTransactionWithAnActorOnAnOlderNodeChangesNothingUntilThatNodeHasLeft(@TempDir Path folder) throws Exception {
        var schema = TestSchema.create();
        var url = schema.url() + "&currentSchema=" + schema.name();
        var program = ReleasedProgram.compile(
                "4e69c452", folder, "Node", "src/test/java/dev/casty/tests/transactions/Note.java");
        var older = program.startReleased(url);
        try {
            await().atMost(PATIENCE).until(() -> program.output().contains("started"));
            try (var system = ClusterSystem.start(ClusterConfig.local()
                    .port(0)
                    .lease(Duration.ofSeconds(15)) // as on the older node
                    .quorumTimeout(Duration.ofSeconds(30))
                    .suspicionMultiplier(50)
                    .joinTimeout(PATIENCE)
                    .askTimeout(PATIENCE)
                    .journal(PostgresJournal.at(url))
                    .build())) {
                assertThat(catchThrowable(() -> appendToAll(system)))
                        .isInstanceOf(TransactionAbortedException.class)
                        .hasMessageContaining("earlier release");
                assertThat(texts(system)).containsOnly("");

                older.getOutputStream().close();
                await().atMost(PATIENCE).until(() -> !older.isAlive());
                appendToAll(system);

                assertThat(texts(system)).containsOnly("x");
            }
        } finally {
            older.destroyForcibly();
        }
    }

    private static void appendToAll(ActorSystem system) {
        var notes = notes(system);
        system.transaction(notes)
                .once("all")
                .run(tx -> notes.forEach(each -> each.within(tx).ask(new Note.Append("x"))));
    }

    private static List<String> texts(ActorSystem system) {
        return notes(system).stream().map(each -> each.ask(new Note.Append(""))).toList();
    }

    private static List<NoteRef> notes(ActorSystem system) {
        return IntStream.range(0, NOTES)
                .mapToObj(each -> NoteRef.of(system, each))
                .toList();
    }
}
