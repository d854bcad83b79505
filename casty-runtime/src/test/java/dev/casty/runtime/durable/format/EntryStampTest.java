package dev.casty.runtime.durable.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.runtime.durable.inspection.StoredState;
import org.junit.jupiter.api.Test;

class EntryStampTest {
    private static final byte[] ENTRY = {(byte) 0x81, (byte) 0xa1, 'n', 7};

    @Test
    void aStampIsReadBackAndAddsNoField() {
        var stamp = new EntryStamp(1_800_000_000_123L, "Überweisung");

        var stamped = stamp.appendTo(ENTRY);

        assertThat(EntryStamp.of(stamped)).isEqualTo(stamp);
        assertThat(EntryStamp.of(ENTRY)).isNull();
        assertThat(new StoredState().add(stamped).fields()).containsExactly("n");
    }

    @Test
    void anOverlongNameIsLeftOut() {
        assertThat(EntryStamp.of(new EntryStamp(5, "x".repeat(65)).appendTo(ENTRY)))
                .isEqualTo(new EntryStamp(5, ""));
    }
}
