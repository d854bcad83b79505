package dev.casty.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TypeExchangeTest {
    private static final SentType INSTANT = new SentType(1, "i");
    private static final SentType LOCAL = new SentType(1, "l");

    private final TypeExchange here = new TypeExchange();
    private final TypeExchange there = new TypeExchange();
    private final List<ByteBuf> sent = new ArrayList<>();

    private boolean link(Consumer<ByteBuf> writing) {
        var item = Unpooled.buffer();
        writing.accept(item);
        sent.add(item);
        return true;
    }

    private void send(SentType type, int value) {
        here.send(type, Map.of(), out -> new Packer(out).packInt(value), this::link);
    }

    @Test
    void aSignatureFollowsOnlyTheFirstValueOfItsType() {
        send(INSTANT, 7);
        send(INSTANT, 7);

        assertThat(new Unpacker(sent.getFirst()).unpackInt()).isEqualTo(7);
        assertThat(sent.getFirst().readableBytes()).isEqualTo(5);
        assertThat(sent.getLast().readableBytes()).isEqualTo(1);
    }

    @Test
    void anIncompatibleTypeIsRejectedEveryTimeWithoutAffectingOthers() {
        send(INSTANT, 7);
        there.readSignature(sent.getFirst());

        for (int time = 0; time < 2; time++) {
            assertThatThrownBy(() -> there.requireReadable(LOCAL))
                    .isInstanceOf(CodecException.class)
                    .hasMessage("it was written as Instant, but is now LocalDateTime");
        }
        assertThatCode(() -> there.requireReadable(INSTANT)).doesNotThrowAnyException();
        assertThatCode(() -> there.requireReadable(new SentType(2, "l"))).doesNotThrowAnyException();
    }

    @Test
    void aTypeIsAnnouncedAgainAfterARestart() {
        send(INSTANT, 7);
        here.restart();
        send(INSTANT, 7);

        assertThat(sent).allSatisfy(each -> assertThat(each.readableBytes()).isEqualTo(5));
    }

    @Test
    void aFailedSendDoesNotCountAsAnAnnouncement() {
        here.send(INSTANT, Map.of(), out -> {}, _ -> false);
        send(INSTANT, 7);

        assertThat(sent.getFirst().readableBytes()).isEqualTo(5);
    }

    @Test
    void headersFollowAValueWithOrWithoutASignature() {
        var texts = Map.of("traceparent", "00-1-2-01");
        here.send(INSTANT, texts, out -> new Packer(out).packInt(7), this::link);
        here.send(INSTANT, texts, out -> new Packer(out).packInt(7), this::link);
        send(INSTANT, 7);
        here.restart();
        send(INSTANT, 7);

        assertThat(sent).extracting(TypeExchange::headers).containsExactly(texts, texts, Map.of(), Map.of());
        assertThat(sent)
                .allSatisfy(each -> assertThat(new Unpacker(each).unpackInt()).isEqualTo(7));
        there.readSignature(sent.get(1));
        assertThatCode(() -> there.requireReadable(LOCAL)).doesNotThrowAnyException();
        there.readSignature(sent.getFirst());
        assertThatThrownBy(() -> there.requireReadable(LOCAL)).isInstanceOf(CodecException.class);
    }

    /** More headers than bytes; an overlong key; an overlong value; a list; a truncated map header. */
    @ParameterizedTest
    @ValueSource(strings = {"07dfffffffffc1", "0781dbffffffffc1", "0781a161dbffffffffc1", "0792a161a162c1", "07dfffc1"})
    void malformedHeadersAreIgnored(String hex) {
        assertThat(TypeExchange.headers(Unpooled.wrappedBuffer(HexFormat.of().parseHex(hex))))
                .isEmpty();
    }

    /** A binary value that ends with the marker; a marker after unexpected data; a truncated value. */
    @ParameterizedTest
    @ValueSource(strings = {"c401c1", "07c1", "0707c1", "0701c1", "0701a169", "92c1", "c1", ""})
    void aMalformedTrailerIsIgnored(String hex) {
        there.readSignature(Unpooled.wrappedBuffer(HexFormat.of().parseHex(hex)));

        assertThatCode(() -> there.requireReadable(LOCAL)).doesNotThrowAnyException();
    }
}
