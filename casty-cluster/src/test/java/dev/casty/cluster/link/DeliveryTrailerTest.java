package dev.casty.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.runtime.actor.delivery.DeliveryPosition;
import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.delivery.DeliveryTerms.Kind;
import dev.casty.spi.RetrySettings;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeliveryTrailerTest {
    private static DeliveryPosition position(Kind kind) {
        return new DeliveryPosition(7, 3, 2, 5, new DeliveryTerms(kind, 3, RetrySettings.NONE, -42));
    }

    private static ByteBuf payload(DeliveryPosition position, Map<String, String> headers) {
        var out = Unpooled.buffer();
        var packer = new Packer(out);
        packer.packString("the message");
        DeliveryTrailer.write(out, position);
        packer.packMapHeader(headers.size());
        headers.forEach((name, text) -> {
            packer.packString(name);
            packer.packString(text);
        });
        return out.writeByte(0xc1);
    }

    @ParameterizedTest
    @EnumSource
    void aPositionArrivesWithItsTerms(Kind kind) {
        var sent = position(kind);

        assertThat(DeliveryTrailer.read(payload(sent, DeliveryTrailer.headers(Map.of(), sent))))
                .isEqualTo(sent);
    }

    @ParameterizedTest
    @EnumSource
    void aVersionThatIgnoresTheTermsTakesTheKindsThatNeedThemForEarly(Kind kind) {
        var seen = DeliveryTrailer.read(payload(position(kind), Map.of()));

        assertThat(seen.previous())
                .isEqualTo(kind == Kind.TO_EXISTING || kind == Kind.COMPENSATION ? Long.MAX_VALUE : 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"not Base64", "", "kn8D", "mAAD"})
    void malformedTermsAreRejected(String terms) {
        var payload = payload(position(Kind.ORDINARY), Map.of("casty-terms", terms));

        assertThatThrownBy(() -> DeliveryTrailer.read(payload)).isInstanceOf(CodecException.class);
    }
}
