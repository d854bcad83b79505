package dev.casty.tests.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.journal.FileJournal;
import dev.casty.transaction.TransactionAbortedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileTransactionsTest {
    @TempDir
    Path folder;

    private ActorSystem start() {
        return ActorSystem.builder()
                .journal(FileJournal.at(folder))
                .askTimeout(Duration.ofMinutes(1))
                .build();
    }

    private static List<String> append(ActorSystem system, String id, String text) {
        var notes = List.of(NoteRef.of(system, 1), NoteRef.of(system, 2));
        return system.transaction(notes)
                .once(id)
                .call(tx -> notes.stream()
                        .map(each -> each.within(tx).ask(new Note.Append(text)))
                        .toList());
    }

    @Test
    void aCommitSurvivesARestartAndOneThatIsTooLargeChangesNothing() {
        try (var system = start()) {
            append(system, "first", "a");
            assertThatThrownBy(() -> append(system, "large", "x".repeat(600_000)))
                    .isInstanceOf(TransactionAbortedException.class)
                    .hasMessageContaining("must take at most");
            assertThat(append(system, "second", "b")).containsExactly("ab", "ab");
        }
        try (var system = start()) {
            assertThat(append(system, "first", "a")).containsExactly("a", "a");
            assertThat(append(system, "third", "c")).containsExactly("abc", "abc");
        }
    }
}
