package dev.casty.runtime.durable.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.inspection.StoredState;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormatGuardTest {
    private static final byte[] EMPTY_MAP = {(byte) 0x80};

    private static byte[] entry(long wakeMillis, String... keys) {
        var parts = new Object[EntryWriter.PART_KEYS.size()];
        for (var key : keys) {
            parts[EntryWriter.partIndex(key)] = key;
        }
        return FormatGuard.withPrefix(EMPTY_MAP, wakeMillis, parts, FormatGuard.Marker.NONE);
    }

    private static String text(byte[] entry) {
        return new String(entry, StandardCharsets.ISO_8859_1);
    }

    @ParameterizedTest
    @CsvSource({
        "@inbox, (Casty with tombstones and stashed deliveries)",
        "@tombstone, (Casty with tombstones and stashed deliveries)",
        "@requests, (Casty with calls and events)",
        "@calls, (Casty with calls and events)",
        "@events, (Casty with calls and events)"
    })
    void theDocumentedMarkerFollowsTheWakeTimeAndKeepsTheEntry(String part, String name) {
        var guarded = entry(1234, part);

        assertThat(FormatGuard.isIn(guarded)).isTrue();
        assertThat(WakeTime.of(guarded)).isEqualTo(1234);
        assertThat(guarded).endsWith(EMPTY_MAP);
        assertThat(text(guarded)).contains(name);
        assertThat(FormatGuard.isMarker(name)).isTrue();
        assertThat(new StoredState().add(guarded).fields()).isEmpty();
    }

    @Test
    void anEntryHasOnlyTheMarkerOfItsNewestPart() {
        assertThat(entry(1234, "@tombstone", "@calls", "@events")).isEqualTo(entry(1234, "@requests"));
    }

    @Test
    void theMarkerForCallsAndEventsHasAKeyThatOlderVersionsTakeForAField() {
        assertThat(text(entry(WakeTime.NEVER, "@requests"))).containsSubsequence("calls and events)", "@guard");
    }

    @Test
    void aPartCanRequestTheNewestMarkerWhateverItsKey() {
        var guarded =
                FormatGuard.withPrefix(EMPTY_MAP, WakeTime.NEVER, new Object[0], FormatGuard.Marker.DELIVERY_TERMS);

        assertThat(FormatGuard.isIn(guarded)).isTrue();
        assertThat(text(guarded))
                .containsSubsequence("(Casty with compensations and calls without a deadline)", "@guard");
        assertThat(new StoredState().add(guarded).fields()).isEmpty();
    }

    @Test
    void otherEntriesHaveNoMarker() {
        assertThat(entry(WakeTime.NEVER, "@arrivals")).isEqualTo(EMPTY_MAP);
        assertThat(entry(1234, "@arrivals")).isEqualTo(WakeTime.put(1234, EMPTY_MAP));
        assertThat(FormatGuard.isIn(entry(1234))).isFalse();
        assertThat(FormatGuard.isIn(new byte[0])).isFalse();
        assertThat(FormatGuard.isIn(WakeTime.put(1234, new byte[200]))).isFalse();
    }

    @Test
    void aClassNameIsNotAMarker() {
        assertThat(FormatGuard.isMarker(WakeTime.AUTHOR)).isTrue();
        assertThat(FormatGuard.isMarker("shop.Cart")).isFalse();
    }
}
