package dev.casty.runtime.durable.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.WakeTime;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class FormatGuardTest {
    private final byte[] entry = WakeTime.put(1234, new byte[] {(byte) 0x80});

    @Test
    void theMarkerFollowsTheWakeTimeAndKeepsTheEntry() {
        var guarded = FormatGuard.addTo(entry);

        assertThat(FormatGuard.isIn(guarded)).isTrue();
        assertThat(WakeTime.of(guarded)).isEqualTo(1234);
        assertThat(guarded).endsWith((byte) 0x80);
    }

    @Test
    void otherEntriesHaveNoMarker() {
        assertThat(FormatGuard.isIn(entry)).isFalse();
        assertThat(FormatGuard.isIn(new byte[0])).isFalse();
        assertThat(FormatGuard.isIn(WakeTime.put(1234, new byte[200]))).isFalse();
    }

    @Test
    void theMarkerIsStoredUnderTheDocumentedName() {
        var name = "(Casty with tombstones and stashed deliveries)";

        assertThat(new String(FormatGuard.addTo(entry), StandardCharsets.ISO_8859_1))
                .contains(name);
        assertThat(FormatGuard.isMarker(name)).isTrue();
        assertThat(FormatGuard.isMarker(WakeTime.AUTHOR)).isTrue();
        assertThat(FormatGuard.isMarker("shop.Cart")).isFalse();
    }
}
