package dev.casty.runtime.durable.parts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.codec.Packer;
import dev.casty.codec.Surroundings;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.delivery.DeliveryTerms.Kind;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.format.FormatGuard;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.spi.RetrySettings;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StoredMessageTest {
    /** A binary value whose content looks like terms. */
    private static final byte[] VALUE = {(byte) 0xc4, 4, (byte) 0xc1, (byte) 0x92, 2, 0};

    private static final StoredMessage MESSAGE = new StoredMessage("Pay", "", VALUE);

    private static Unpacker stored(StoredMessage message) {
        var out = new Packer(Unpooled.buffer());
        out.packString(message.type());
        out.packString(message.signature());
        out.packBinary(message.bytesWithTerms());
        return new Unpacker(out.buffer());
    }

    private static StoredMessage ofKind(Kind kind) {
        return MESSAGE.withTerms(new DeliveryTerms(kind, 3, RetrySettings.NONE, 0));
    }

    @Test
    void termsSurviveAVersionThatTakesThemForPartOfTheMessage() {
        var retry = RetrySettings.builder()
                .maxAttempts(7)
                .multiplier(1.5)
                .initialBackoff(Duration.ofMillis(5))
                .timeLimit(Duration.ofDays(30))
                .build();
        var terms = new DeliveryTerms(Kind.EVENT, 3, retry, -17);

        var rewrittenByOlderVersion = StoredMessage.read(stored(MESSAGE.withTerms(terms)));
        var read = StoredMessage.readWithTerms(stored(rewrittenByOlderVersion));

        assertThat(read.bytes()).isEqualTo(VALUE);
        assertThat(read.terms()).usingRecursiveComparison().isEqualTo(terms);
    }

    @Test
    void aMessageOfAnOlderVersionHasNoTerms() {
        var read = StoredMessage.readWithTerms(stored(MESSAGE));

        assertThat(read.bytes()).isEqualTo(VALUE);
        assertThat(read.terms()).isNull();
    }

    @ParameterizedTest
    @EnumSource
    void onlyTheNewKindsMakeOlderVersionsRefuseTheStateAndOnlyWhileTheyArePending(Kind kind) {
        var encoder = new StateEncoder(Surroundings.NONE);
        var parts = new StateParts();
        var entry = parts.outbox().add(parts.outbox().open(7, new byte[0], null), ofKind(kind));
        boolean isNew = kind == Kind.COMPENSATION || kind == Kind.TO_EXISTING;

        assertThat(parts.changes(encoder).marker() == FormatGuard.Marker.DELIVERY_TERMS)
                .isEqualTo(isNew);
        assertThat(parts.snapshot(encoder).marker() == FormatGuard.Marker.DELIVERY_TERMS)
                .isEqualTo(isNew);
        var recovered = new StateParts();
        recovered.load(
                EntryWriter.OUTBOX,
                new Unpacker(Unpooled.wrappedBuffer(parts.outbox().snapshot(encoder))));
        assertThat(recovered.outbox().needsNewestMarker()).isEqualTo(isNew);

        parts.outbox().confirm(entry);
        assertThat(parts.snapshot(encoder).marker() == FormatGuard.Marker.DELIVERY_TERMS)
                .isFalse();
    }

    @Test
    void aStashedCompensationMakesOlderVersionsRefuseTheState() {
        var parts = new StateParts();
        parts.stash().add(new DurableStash.Item("7-1", false, ofKind(Kind.COMPENSATION)));

        assertThat(parts.changes(new StateEncoder(Surroundings.NONE)).marker() == FormatGuard.Marker.DELIVERY_TERMS)
                .isTrue();
    }
}
