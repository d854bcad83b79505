package dev.casty.runtime.durable.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.codec.Packer;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.inspection.ReservedFields;
import dev.casty.runtime.durable.inspection.StoredState;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FormatGuardTest {
    private static final byte[] EMPTY_MAP = {(byte) 0x80};

    private static byte[] entry(long wakeMillis, String... keys) {
        var parts = new Object[EntryWriter.PART_KEYS.size()];
        for (var key : keys) {
            parts[EntryWriter.partIndex(key)] = key;
        }
        return FormatGuard.withPrefix(EMPTY_MAP, wakeMillis, parts);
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
    void theMarkerForCallsAndEventsHasTheGuardKey() {
        assertThat(text(entry(WakeTime.NEVER, "@requests"))).containsSubsequence("calls and events)", "@guard");
    }

    @ParameterizedTest
    @ValueSource(strings = {"(Casty with compensations and calls without a deadline)", "(Casty with saga obligations)"})
    void aStoredMarkerThatIsNeverWrittenIsRecognizedAndSkipped(String name) {
        var out = new Packer(Unpooled.buffer());
        out.packMapHeader(2);
        out.packString("@type");
        out.packString(name);
        out.packString("@guard");
        out.packNil();
        var guarded = WakeTime.put(1234, ByteBufUtil.getBytes(out.buffer().writeBytes(EMPTY_MAP)));

        assertThat(FormatGuard.isIn(guarded)).isTrue();
        assertThat(FormatGuard.isMarker(name)).isTrue();
        assertThat(ReservedFields.withoutPrefix(guarded)).isEqualTo(EMPTY_MAP);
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
