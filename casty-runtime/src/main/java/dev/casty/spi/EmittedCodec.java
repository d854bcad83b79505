package dev.casty.spi;

import dev.casty.codec.Codec;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The codec of a follower's {@link Emitted} messages, which may have several unrelated event types. Immutable.
 *
 * <p>With one event type, the encoding is that of a record, and the event has the key {@code event}. With several, its
 * key is the stable name of its type. Both forms are always read, so a follower can gain or lose a type while events
 * are pending.
 *
 * @since 0.1.0
 */
public final class EmittedCodec implements Codec<Emitted<?>> {
    private static final String EMITTER = "emitter";
    private static final String POSITION = "position";
    private static final String EVENT = "event";
    private static final int ENTRIES = 3;

    private final Codec<EventPosition> positions;
    private final List<Variant<?>> variants;

    private record Variant<E>(Class<E> type, Codec<E> codec, String stableName, List<String> aliases) {
        void write(Packer out, Object event) {
            codec.write(out, type.cast(event));
        }

        boolean isEmittedBy(ActorType<?, ?> emitter) {
            var events = emitter.events();
            if (events == null) {
                return false;
            }
            var classes = events.protocol().messages();
            return IntStream.range(0, classes.size()).anyMatch(each -> type.isAssignableFrom(classes.classOf(each)));
        }
    }

    /** Creates a codec that has no event types yet. */
    public EmittedCodec(Codec<EventPosition> positions) {
        this(positions, List.of());
    }

    private EmittedCodec(Codec<EventPosition> positions, List<Variant<?>> variants) {
        this.positions = positions;
        this.variants = variants;
    }

    /**
     * Returns a copy with an additional event type.
     *
     * @param aliases the names under which journals may have stored the type before a rename
     */
    public <E> EmittedCodec and(Class<E> type, Codec<E> codec, String stableName, String... aliases) {
        var added = new Variant<>(type, codec, stableName, List.of(aliases));
        return new EmittedCodec(
                positions, Stream.concat(variants.stream(), Stream.of(added)).toList());
    }

    @Override
    public void write(Packer out, Emitted<?> emitted) {
        var variant = variantOf(emitted.event());
        out.enter();
        out.packMapHeader(ENTRIES);
        out.packString(EMITTER);
        out.packString(emitted.emitter());
        out.packString(POSITION);
        positions.write(out, emitted.position());
        out.packString(variants.size() == 1 ? EVENT : variant.stableName());
        variant.write(out, emitted.event());
        out.leave();
    }

    private Variant<?> variantOf(Object event) {
        for (var each : variants) {
            if (each.type().isInstance(event)) {
                return each;
            }
        }
        throw new CodecException("an event must be one of " + names() + ", but was a "
                + event.getClass().getName());
    }

    @Override
    public Emitted<?> read(Unpacker in) {
        in.enter();
        String emitter = null;
        EventPosition position = null;
        Object event = null;
        for (int left = in.unpackMapHeader(); left > 0; left--) {
            var key = in.unpackKey();
            switch (key) {
                case EMITTER -> emitter = in.unpackString();
                case POSITION -> position = positions.read(in);
                case EVENT -> event = unnamed(emitter, in).codec().read(in);
                default -> event = named(key).codec().read(in);
            }
        }
        in.leave();
        if (emitter == null || position == null || event == null) {
            throw new CodecException("an Emitted must have an emitter, a position and an event");
        }
        return new Emitted<>(emitter, position, event);
    }

    private Variant<?> named(String name) {
        return variants.stream()
                .filter(each -> each.stableName().equals(name))
                .findFirst()
                .or(() -> aliased(name))
                .orElseThrow(() -> new CodecException(
                        "the follower takes Emitted only for " + names() + ", but the event is a " + name));
    }

    private Optional<Variant<?>> aliased(String name) {
        return variants.stream().filter(each -> each.aliases().contains(name)).findFirst();
    }

    /**
     * Returns the type of an event that was written while the follower had only one. The emitter's class tells which.
     */
    private Variant<?> unnamed(@Nullable String emitter, Unpacker in) {
        if (variants.size() == 1) {
            return variants.getFirst();
        }
        var emitters = emitter == null ? List.<ActorType<?, ?>>of() : classesOf(emitter, in);
        var candidates = variants.stream()
                .filter(variant -> emitters.stream().anyMatch(variant::isEmittedBy))
                .toList();
        if (candidates.size() != 1) {
            throw new CodecException("an event of " + emitter + " was written while its follower took Emitted for one"
                    + " type, and its emitter doesn't tell which of " + names() + " that was. Keep only that handler"
                    + " until such events have been delivered");
        }
        return candidates.getFirst();
    }

    /** Returns the classes that the actor with this path may have. */
    private static List<ActorType<?, ?>> classesOf(String path, Unpacker in) {
        var name = path.substring(path.lastIndexOf('/') + 1);
        var all = Addresses.of(in.surroundings()).actorTypes();
        var keyed = all.stream().filter(each -> KeyType.isKey(each, name)).toList();
        return keyed.isEmpty() ? all.stream().filter(each -> each.key() == null).toList() : keyed;
    }

    private List<String> names() {
        return variants.stream().map(Variant::stableName).toList();
    }
}
