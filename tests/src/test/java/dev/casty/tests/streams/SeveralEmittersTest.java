package dev.casty.tests.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchNullPointerException;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.journal.MemoryJournal;
import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.Storage;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One follower takes {@code Emitted} from emitters whose events have the same components, but unrelated types. */
class SeveralEmittersTest {
    @ParameterizedTest
    @EnumSource
    void eachEventReachesTheHandlerForItsType(Storage storage) {
        Nodes.run(storage, 1, nodes -> {
            SellerRef.of(nodes.get(0), "ada").ask(new Seller.Sold("tea"));
            BuyerRef.of(nodes.get(1), "bob").ask(new Buyer.Bought("tea"));
            nodes.bounce(0, true);
            nodes.advance(Duration.ofSeconds(45));

            assertThat(TradesRef.of(nodes.get(1), "tea").ask(new Trades.Show()))
                    .containsExactlyInAnyOrder("sold 1", "bought 1");
        });
    }

    @Test
    void aNullComponentOfAFollowersKeyIsNamedInTheError() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var seller = SellerRef.of(simulation.system(), "ada");

            assertThat(seller.ask(new Seller.SellNothing()))
                    .startsWith("Sold.article must not be null, because it supplies the key of the follower");
        });
    }

    /** Earlier releases wrote it with the codec of a record, as replies still are. */
    @Test
    void withOneEventTypeTheEncodingIsThatOfARecord() {
        var emitted = new Emitted<>("/seller-ada", EventPosition.START, new Seller.Sold("tea"));
        var codecs = EchoingFollowerDispatch.TYPE.codecs();
        var asMessage = Unpooled.buffer();
        var asRecord = Unpooled.buffer();

        codecs.message(0).write(new Packer(asMessage), emitted);
        codecs.reply(0).write(new Packer(asRecord), emitted);

        assertThat(asMessage).isEqualTo(asRecord);
        assertThat(codecs.signature(0)).isEqualTo(codecs.replySignature(0));
        assertThat(codecs.message(0).read(new Unpacker(asRecord))).isEqualTo(emitted);
    }

    @Test
    void anEventOfAnotherTypeCannotBeWritten() {
        var type = TradesDispatch.TYPE;
        var codec = type.codecs().message(type.messages().indexOf(Emitted.class));

        assertThatThrownBy(
                        () -> codec.write(new Packer(Unpooled.buffer()), new Emitted<>("/a", EventPosition.START, 1)))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("but was a java.lang.Integer");
    }

    @Test
    void anEventWithoutItsTypeOrAKnownEmitterIsNotGuessed() {
        var bytes = Unpooled.buffer();
        var out = new Packer(bytes);
        out.packMapHeader(1);
        out.packString("event");
        out.packMapHeader(0);
        var type = TradesDispatch.TYPE;
        var codec = type.codecs().message(type.messages().indexOf(Emitted.class));

        assertThatThrownBy(() -> codec.read(new Unpacker(bytes)))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("Keep only that handler");
    }

    @Actor
    @Durable
    @Keyed("seller")
    @Prefix("Seller")
    @Emits(value = Seller.Sold.class, to = Trades.class)
    static final class Seller {
        record Sold(String article) {}

        record SellNothing() {}

        Seller(String name) {}

        @On
        void sell(Sold event, SellerContext ctx) {
            ctx.emit(event);
        }

        @On
        @SuppressWarnings("NullAway")
        String sellNothing(SellNothing order, SellerContext ctx) {
            return catchNullPointerException(() -> ctx.emit(new Sold(null))).getMessage();
        }
    }

    @Actor
    @Durable
    @Keyed("buyer")
    @Prefix("Buyer")
    @Emits(value = Buyer.Bought.class, to = Trades.class)
    static final class Buyer {
        record Bought(String article) {}

        Buyer(String name) {}

        @On
        void buy(Bought event, BuyerContext ctx) {
            ctx.emit(event);
        }
    }

    @Actor
    @Durable
    @Keyed("trades")
    @Prefix("Trades")
    static final class Trades {
        record Show() {}

        List<String> lines = new ArrayList<>();

        Trades(String article) {}

        @On
        void sold(Emitted<Seller.Sold> emitted) {
            lines.add("sold " + emitted.position().number());
        }

        @On
        void bought(Emitted<Buyer.Bought> emitted) {
            lines.add("bought " + emitted.position().number());
        }

        @On
        List<String> show(Show query) {
            return List.copyOf(lines);
        }
    }

    @Actor
    @Prefix("EchoingFollower")
    static final class Echo {
        @On
        Emitted<Seller.Sold> echo(Emitted<Seller.Sold> emitted) {
            return emitted;
        }
    }
}
