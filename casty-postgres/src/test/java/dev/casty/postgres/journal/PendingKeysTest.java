package dev.casty.postgres.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PendingKeysTest {
    @Test
    void aKeyCountsOnceUntilItsLastEntryHasAnOutcome() {
        var pending = new PendingKeys();
        List.of("/hot", "/hot", "/hot", "/other").forEach(pending::add);

        List.of("/hot", "/other").forEach(pending::remove);

        assertThat(pending.size()).isEqualTo(1);
        assertThat(List.of("/hot", "/other")).filteredOn(pending::mayContain).containsExactly("/hot");
    }
}
