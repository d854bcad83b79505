package dev.casty.tests.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.depth.Jvm;
import dev.casty.depth.Slow;
import dev.casty.journal.FileJournal;
import dev.casty.transaction.TransactionAbortedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Held actors can't be evicted, so a transaction must not hold more of them than the heap has room for. */
@Slow
class LargeParticipantsTest {
    private static final int NOTES = 100;
    private static final int NOTE_LENGTH = 700_000;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @Test
    void aTransactionThatWouldFillTheHeapIsAborted(@TempDir Path directory) throws IOException, InterruptedException {
        Jvm.of(LargeParticipantsTest.class, "-Xmx64m").run(directory.toString()).requireSuccess();
    }

    public static void main(String[] arguments) {
        try (var system = ActorSystem.builder()
                .journal(FileJournal.at(Path.of(arguments[0])))
                .askTimeout(PATIENCE)
                .build()) {
            var notes = IntStream.range(0, NOTES)
                    .mapToObj(each -> NoteRef.of(system, each))
                    .toList();
            notes.forEach(each -> each.ask(new Note.Append("x".repeat(NOTE_LENGTH))));

            assertThatThrownBy(() -> read(system, notes))
                    .isInstanceOf(TransactionAbortedException.class)
                    .hasMessageContaining("a quarter of the heap");
            assertThat(read(system, notes.subList(0, 2))).isEqualTo(2 * NOTE_LENGTH);
        }
    }

    private static int read(ActorSystem system, List<NoteRef> notes) {
        return system.transaction(notes)
                .call(tx -> notes.stream()
                        .mapToInt(
                                each -> each.within(tx).ask(new Note.Append("")).length())
                        .sum());
    }
}
