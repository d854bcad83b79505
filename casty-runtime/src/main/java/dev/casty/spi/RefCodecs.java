package dev.casty.spi;

import dev.casty.ActorRef;
import dev.casty.Recipient;
import dev.casty.ReplyTo;
import dev.casty.UnionRef;
import dev.casty.codec.Codec;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Codecs for refs, recipients and reply handles, for generated code. They serialize {@linkplain Addresses addresses},
 * so a ref remains usable on the node that receives it. Actor types and protocols are resolved lazily, because two
 * actors may refer to each other.
 *
 * @since 0.1.0
 */
public final class RefCodecs {
    private RefCodecs() {}

    /** Returns the codec for a generated ref class. */
    public static <R extends ActorRef> Codec<R> ref(Supplier<? extends ActorType<?, R>> type) {
        return new Codec<>() {
            @Override
            public void write(Packer out, R value) {
                Addresses.of(out.surroundings())
                        .packActor(out, GeneratedRef.of(value).target());
            }

            @Override
            public R read(Unpacker in) {
                var known = type.get();
                return known.ref(Addresses.of(in.surroundings()).unpackActor(in, known));
            }
        };
    }

    /** Returns the codec for an {@link ActorRef} to an actor of any type. */
    public static Codec<ActorRef> anyRef() {
        return new Codec<>() {
            @Override
            public void write(Packer out, ActorRef value) {
                Addresses.of(out.surroundings()).packAnyActor(out, value);
            }

            @Override
            public ActorRef read(Unpacker in) {
                return Addresses.of(in.surroundings()).unpackAnyActor(in);
            }
        };
    }

    /** Returns the codec for an untyped union, as created by {@code a.or(b)}. */
    public static Codec<UnionRef> anyUnion() {
        var each = anyRef();
        return new Codec<>() {
            @Override
            public void write(Packer out, UnionRef value) {
                var all = value.members();
                out.packArrayHeader(all.size());
                out.enter();
                all.forEach(member -> each.write(out, member));
                out.leave();
            }

            @Override
            public UnionRef read(Unpacker in) {
                int size = in.unpackArrayHeader();
                in.enter();
                var all = new ArrayList<ActorRef>();
                for (int i = 0; i < size; i++) {
                    all.add(each.read(in));
                }
                in.leave();
                return UnionRef.of(all);
            }
        };
    }

    /**
     * Returns the codec for a ref that is generated for a {@code @Union}.
     *
     * @param codecs the codecs for the members, in order
     * @param members extracts the members from a union
     * @param made creates a union from its members, one for each codec
     */
    @SuppressWarnings("unchecked") // members and codecs correspond by position
    public static <U extends GeneratedUnion> Codec<U> union(
            List<Codec<?>> codecs, Function<U, List<Object>> members, Function<List<Object>, U> made) {
        return new Codec<>() {
            @Override
            public void write(Packer out, U value) {
                var all = members.apply(value);
                out.packArrayHeader(codecs.size());
                out.enter();
                for (int i = 0; i < codecs.size(); i++) {
                    ((Codec<Object>) codecs.get(i)).write(out, all.get(i));
                }
                out.leave();
            }

            @Override
            public U read(Unpacker in) {
                if (in.unpackArrayHeader() != codecs.size()) {
                    throw new CodecException("expected a union of " + codecs.size() + " members");
                }
                in.enter();
                var all = new ArrayList<Object>();
                codecs.forEach(each -> all.add(each.read(in)));
                in.leave();
                return made.apply(all);
            }
        };
    }

    /** Returns the codec for a {@link Recipient} of the protocol's messages. */
    @SuppressWarnings("unchecked") // the recipient was written with the same protocol
    public static <M> Codec<Recipient<M>> recipient(Supplier<Protocol> protocol) {
        var once = new Once(protocol);
        return new Codec<>() {
            @Override
            public void write(Packer out, Recipient<M> value) {
                Addresses.of(out.surroundings()).packRecipient(out, value, once.get());
            }

            @Override
            public Recipient<M> read(Unpacker in) {
                return (Recipient<M>) Addresses.of(in.surroundings()).unpackRecipient(in, once.get());
            }
        };
    }

    /** A lazily computed, cached protocol. */
    private static final class Once {
        private final Supplier<Protocol> maker;
        private volatile @Nullable Protocol made;

        Once(Supplier<Protocol> maker) {
            this.maker = maker;
        }

        Protocol get() {
            var known = made;
            if (known == null) {
                synchronized (this) {
                    known = made == null ? maker.get() : made;
                    made = known;
                }
            }
            return known;
        }
    }

    /** Returns the codec for a {@link ReplyTo} that expects the protocol's reply type. */
    @SuppressWarnings("unchecked")
    public static <R> Codec<ReplyTo<R>> replyTo(Supplier<Protocol> protocol) {
        var once = new Once(protocol);
        return new Codec<>() {
            @Override
            public void write(Packer out, ReplyTo<R> value) {
                Addresses.of(out.surroundings()).packRecipient(out, value, once.get());
            }

            @Override
            public ReplyTo<R> read(Unpacker in) {
                if (Addresses.of(in.surroundings()).unpackRecipient(in, once.get()) instanceof ReplyTo<?> asker) {
                    return (ReplyTo<R>) asker;
                }
                throw new CodecException(
                        "expected the reply address of an ask, found an actor, which can't receive a failure");
            }
        };
    }
}
