package dev.casty.journal.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.dashboard.Dashboard;
import dev.casty.depth.Slow;
import dev.casty.journal.FileJournal;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.tool.live.LiveCommand;
import dev.casty.journal.tool.live.LiveSyntax;
import dev.casty.journal.tool.syntax.Arguments;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up a running system with {@code live backup}, and checks what {@code verify} and {@code restore} accept. */
@Slow
class BackupTest {
    private static final String TOKEN = "the token of ada lovelace";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String FIRST_SEGMENT = "journal-1/0000000000000000001.segment";

    @TempDir
    private Path folder;

    private ActorSystem system;

    record Note(String text) {}

    @Actor
    @Durable
    @Prefix("Logbook")
    static final class Logbook {
        List<String> notes = new ArrayList<>();

        @On
        List<String> add(Note note) {
            notes.add(note.text());
            return List.copyOf(notes);
        }
    }

    @BeforeEach
    void start() {
        start("journal");
        note("first");
    }

    private void start(String journal) {
        system = ActorSystem.builder()
                .name("shop")
                .journal(FileJournal.at(folder.resolve(journal)).segmentBytes(4096))
                .build();
    }

    @AfterEach
    void close() {
        system.close();
    }

    private List<String> note(String text) {
        return system.actor("logbook", LogbookRef.spec()).ask(new Note(text), TIMEOUT);
    }

    private Path backUp() {
        return system.inspector().operations().backUp(folder).join().directory();
    }

    private Run restore(Path backup, String... targets) {
        var directories = Stream.of(targets).map(each -> folder.resolve(each).toString());
        return Run.of(
                folder,
                Stream.concat(Stream.of("restore", backup.toString()), directories)
                        .toArray(String[]::new));
    }

    private String live(String directory, Map<String, String> environment) {
        var out = new ByteArrayOutputStream();
        try (var dashboard =
                Dashboard.builder().bind("localhost", 0).operator("ada", TOKEN).start(system)) {
            var args = List.of("backup", dashboard.address().toString(), directory);
            var command = Arguments.parse(LiveSyntax.spec(), args, parsed -> new LiveCommand(parsed, environment));
            int status = command.run(new PrintStream(out, true, StandardCharsets.UTF_8));
            return out.toString(StandardCharsets.UTF_8) + "exit status " + status;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<Path> backups() throws IOException {
        try (var files = Files.list(folder)) {
            return files.filter(each -> each.getFileName().toString().startsWith("casty-"))
                    .toList();
        }
    }

    @Test
    void oneCommandBacksUpAndAnotherRestores() throws IOException {
        var output = live(folder.toString(), Map.of("CASTY_TOKEN", TOKEN));
        note("lost");
        system.close();

        var backup = backups().getFirst();
        assertThat(output).contains("completed: 1 backed up", backup.toString()).endsWith("exit status 0");
        assertThat(Run.of(folder, "verify", backup.toString()).out())
                .contains("journal-1 of shop")
                .endsWith("whole\n");
        assertThat(Run.of(folder, "show", backup.resolve("journal-1").toString(), "/logbook")
                        .out())
                .contains("first");
        assertThat(restore(backup, "new").out()).contains("states restored: 1", "new takes the place of shop");
        start("new");
        assertThat(note("second")).containsExactly("first", "second");
    }

    @Test
    void aBackupNeedsAnOperatorAndAnExistingDirectory() throws IOException {
        var operator = Map.of("CASTY_TOKEN", TOKEN);

        assertThatThrownBy(() -> live(folder.toString(), Map.of())).hasMessageContaining("HTTP 403");
        assertThatThrownBy(() -> live("relative", operator)).hasMessageContaining("must be an absolute path");
        assertThat(live(folder.resolve("typo").toString(), operator))
                .contains("must exist")
                .endsWith("exit status 2");
        assertThat(folder.resolve("typo")).doesNotExist();
        assertThat(backups()).isEmpty();
    }

    private void assertRefused(Path backup, String reason) {
        var run = restore(backup, "new");

        assertThat(run.status()).isOne();
        assertThat(run.out()).contains(reason, "Nothing was restored");
        assertThat(folder.resolve("new")).doesNotExist();
        assertThat(Run.of(folder, "verify", backup.toString()).status()).isOne();
    }

    @Test
    void anIncompleteBackupIsRefused() throws IOException {
        for (var file : List.of("manifest", FIRST_SEGMENT)) {
            var backup = backUp();
            Files.delete(backup.resolve(file));

            assertRefused(backup, Path.of(file).getFileName() + " is missing");
        }
    }

    @Test
    void aDamagedBackupIsRefused() throws IOException {
        for (var file : List.of("manifest", FIRST_SEGMENT)) {
            var backup = backUp();
            var bytes = Files.readAllBytes(backup.resolve(file));
            bytes[bytes.length / 2] ^= 1;
            Files.write(backup.resolve(file), bytes);

            assertRefused(backup, file.equals("manifest") ? "its checksum is wrong" : "differs from the manifest");
        }
    }

    @Test
    void aMixOfTwoBackupsIsRefused() throws IOException {
        var replaced = backUp();
        var extended = backUp();
        note("x".repeat(4000));
        var later = backUp();
        var second = FIRST_SEGMENT.replace("1.segment", "2.segment");

        Files.copy(later.resolve(FIRST_SEGMENT), replaced.resolve(FIRST_SEGMENT), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(later.resolve(second), extended.resolve(second));

        assertRefused(replaced, "belongs to another backup");
        assertRefused(extended, "is not part of the backup");
    }

    @Test
    void aRestoreNeedsOneEmptyDirectoryForEachJournal() {
        var backup = backUp();

        assertThat(restore(backup, "journal").err()).contains("is not an empty directory");
        assertThat(restore(backup, "one", "two").err()).contains("one empty DIR for each journal", "shop");
        assertThat(restore(folder, "one").err()).contains("is not a backup");
        assertThat(folder.resolve("one")).doesNotExist();
        assertThat(note("second")).containsExactly("first", "second");
    }

    @Test
    void aSystemWithoutAFileJournalIsRefusedByName() {
        try (var memory = ActorSystem.builder().journal(new MemoryJournal()).build();
                var none = ActorSystem.create()) {
            assertThatThrownBy(memory.inspector().operations().backUp(folder)::join)
                    .hasMessageContaining("a memory journal");
            assertThatThrownBy(none.inspector().operations().backUp(folder)::join)
                    .hasMessageContaining("has no journal");
        }
    }
}
