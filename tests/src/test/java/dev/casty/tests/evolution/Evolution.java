package dev.casty.tests.evolution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.journal.MemoryJournal;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/**
 * Base class for tests of the guide's compatibility rules, in which an old version of an actor writes a state and a new
 * version reads it.
 */
abstract class Evolution {
    @TempDir
    Path folder;

    final MemoryJournal journal = new MemoryJournal();

    final Version version(String members) {
        return Version.of(folder, members);
    }

    /** Runs an action on the old version, and returns the state as the new version shows it. */
    final String evolve(String before, String after) {
        version(before).run(journal, "go");
        return version(after).run(journal, "");
    }

    /** Asserts that the new version rejects the old state with these words, and leaves that state intact. */
    final void refuses(String before, String after, String... words) {
        var old = version(before);
        var written = old.run(journal, "go");

        assertThatThrownBy(() -> version(after).run(journal, ""))
                .extracting(Evolution::messages)
                .asString()
                .contains(words);
        assertThat(old.run(journal, "")).isEqualTo(written);
    }

    static String messages(Throwable thrown) {
        return thrown.getMessage() + (thrown.getCause() == null ? "" : "\n" + messages(thrown.getCause()));
    }
}
