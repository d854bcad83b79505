package dev.casty.processor.driver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.Recipient;
import dev.casty.codec.Codec;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.spi.ActorFactory;
import dev.casty.spi.ActorType;
import dev.casty.spi.Addresses;
import dev.casty.spi.Protocol;
import dev.casty.spi.Target;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;

/** Serializes and deserializes values with generated codecs. */
public final class Wire {
    private static final int END_MARKER = 123_456_789;

    private Wire() {}

    /** Returns what {@code reader} reads from the output of {@code writer}, which it must consume completely. */
    public static <T> T transfer(Consumer<Packer> writer, Function<Unpacker, T> reader) {
        var buffer = Unpooled.buffer();
        var addresses = new AddressTable();
        var out = new Packer(buffer, addresses);
        writer.accept(out);
        out.packInt(END_MARKER);
        var in = new Unpacker(buffer, addresses);
        var value = reader.apply(in);
        assertThat(in.unpackInt()).as("the marker after the value").isEqualTo(END_MARKER);
        return value;
    }

    public static <T> T copy(Codec<T> codec, T value) {
        return transfer(out -> codec.write(out, value), codec::read);
    }

    /** Returns the keys of the map that {@code writer} writes. */
    public static List<String> keys(Consumer<Packer> writer) {
        return transfer(writer, in -> {
            var keys = new ArrayList<String>();
            for (int left = in.unpackMapHeader(); left > 0; left--) {
                keys.add(in.unpackKey());
                in.skip();
            }
            return keys;
        });
    }

    public static Codec<Object> messageCodec(ActorType<?, ?> type, Object message) {
        return type.codecs().message(type.handlers().numberOf(message));
    }

    public static void assertRoundTrips(ActorType<?, ?> type, Object... messages) {
        for (var message : messages) {
            assertThat(copy(messageCodec(type, message), message)).isEqualTo(message);
        }
    }

    public static Object copyReply(ActorType<?, ?> type, Object message, Object reply) {
        return copy(type.codecs().reply(type.handlers().numberOf(message)), reply);
    }

    /** Returns the factory that another node would get from the serialized arguments of {@code spec}. */
    public static <A> ActorFactory<A> copyFactory(ActorType<A, ?> type, ActorSpec<?> spec) {
        return transfer(spec.arguments()::write, type::factory);
    }

    /** Copies every persistent field of {@code source} into {@code target}, and returns {@code target}. */
    public static <A> A copyState(ActorType<A, ?> type, A source, A target) {
        var state = Objects.requireNonNull(type.state());
        for (int i = 0; i < state.size(); i++) {
            int field = i;
            transfer(out -> state.write(source, field, out), in -> {
                state.read(target, field, in);
                return target;
            });
        }
        return target;
    }

    /** Serializes a ref as an index into a list, so that no cluster is needed. */
    private static final class AddressTable implements Addresses {
        private final List<Object> addressed = new ArrayList<>();

        private void pack(Packer out, Object value) {
            out.packInt(addressed.size());
            addressed.add(value);
        }

        @Override
        public void packActor(Packer out, Target actor) {
            pack(out, actor);
        }

        @Override
        public Target unpackActor(Unpacker in, ActorType<?, ?> type) {
            return (Target) addressed.get(in.unpackInt());
        }

        @Override
        public void packAnyActor(Packer out, ActorRef actor) {
            pack(out, actor);
        }

        @Override
        public ActorRef unpackAnyActor(Unpacker in) {
            return (ActorRef) addressed.get(in.unpackInt());
        }

        @Override
        public void packRecipient(Packer out, Recipient<?> recipient, Protocol protocol) {
            pack(out, recipient);
        }

        @Override
        public Recipient<?> unpackRecipient(Unpacker in, Protocol protocol) {
            return (Recipient<?>) addressed.get(in.unpackInt());
        }
    }
}
