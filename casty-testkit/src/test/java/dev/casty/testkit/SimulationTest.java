package dev.casty.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.journal.FileJournal;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the argument checks of a simulation. */
class SimulationTest {
    @Test
    void aJournalThatWritesInRealTimeIsRefused(@TempDir Path directory) {
        assertThatThrownBy(() -> Simulation.seeded(1, FileJournal.at(directory)).close())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("MemoryJournal");
    }
}
