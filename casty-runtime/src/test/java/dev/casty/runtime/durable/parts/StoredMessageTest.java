package dev.casty.runtime.durable.parts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.delivery.DeliveryTerms.Kind;
import dev.casty.spi.RetrySettings;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import org.junit.jupiter.api.Test;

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

    @Test
    void termsSurviveACopyThatTakesThemForPartOfTheMessage() {
        var retry = RetrySettings.builder()
                .maxAttempts(7)
                .multiplier(1.5)
                .initialBackoff(Duration.ofMillis(5))
                .timeLimit(Duration.ofDays(30))
                .build();
        var terms = new DeliveryTerms(Kind.EVENT, 3, retry, -17);

        var copied = StoredMessage.read(stored(MESSAGE.withTerms(terms)));
        var read = StoredMessage.readWithTerms(stored(copied));

        assertThat(read.bytes()).isEqualTo(VALUE);
        assertThat(read.terms()).usingRecursiveComparison().isEqualTo(terms);
    }

    @Test
    void aMessageThatWasStoredWithoutTermsHasNone() {
        var read = StoredMessage.readWithTerms(stored(MESSAGE));

        assertThat(read.bytes()).isEqualTo(VALUE);
        assertThat(read.terms()).isNull();
    }
}
