package dev.casty.testkit.contract;

import dev.casty.depth.Slow;
import dev.casty.journal.FileJournal;
import dev.casty.journal.MemoryJournal;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the journal contract tests against Casty's own journals. */
@Slow
class JournalRuleTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource
    void aFileJournalObeysTheRule(JournalRule rule) {
        rule.check(FileJournal.at(directory).segmentBytes(FileJournal.MIN_SEGMENT_BYTES));
    }

    @ParameterizedTest
    @EnumSource
    void aMemoryJournalObeysTheRule(JournalRule rule) {
        rule.check(new MemoryJournal());
    }
}
