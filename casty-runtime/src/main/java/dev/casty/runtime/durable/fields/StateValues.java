package dev.casty.runtime.durable.fields;

import dev.casty.ActorRef;
import dev.casty.Recipient;
import dev.casty.codec.Codec;
import dev.casty.codec.Packer;
import dev.casty.runtime.durable.tracked.TrackedCollection;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Lists the objects in a value by following its codecs. It enters neither refs nor values with a custom codec. */
final class StateValues {
    /** Each object takes at least one byte, so a full buffer ends the walk through a large value. */
    private static final int MAX_BYTES = 2 << 10;

    private final Packer out = new Packer(Unpooled.buffer(64, MAX_BYTES)).ofField();
    private final List<Value> found = new ArrayList<>();
    private @Nullable Value parent;

    /** An object without its tracking wrapper. The parent of a field's own value is null. */
    record Value(
            Object object, Codec<Object> codec, @Nullable Value parent) {
        boolean isCollection() {
            return (object instanceof Collection || object instanceof Map) && !Packer.isCustom(codec);
        }

        CollectionKind kind() {
            return isCollection() ? CollectionKind.of(object) : CollectionKind.OTHER;
        }

        boolean isMutableCollection() {
            return kind() != CollectionKind.VIEW && kind() != CollectionKind.OTHER;
        }

        boolean isInRecord() {
            return parent != null && (!parent.isCollection() || parent.isInRecord());
        }

        boolean isLeaf() {
            return object instanceof String || object instanceof Number || object instanceof Enum || isRef();
        }

        boolean isRef() {
            return object instanceof ActorRef || object instanceof Recipient;
        }
    }

    private StateValues() {}

    /** Returns the objects that a writer encodes, parents first. */
    static List<Value> of(Consumer<Packer> writer) {
        var walk = new StateValues();
        try {
            writer.accept(walk.out.visiting(walk::visit));
        } catch (RuntimeException _) {
            // The buffer is full, or a codec needs an actor system. The objects so far are a sample.
        }
        return walk.found;
    }

    private void visit(Object object, Codec<Object> codec) {
        var value = new Value(object instanceof TrackedCollection tracked ? tracked.delegate() : object, codec, parent);
        found.add(value);
        out.packNil();
        if (!value.isLeaf() && !Packer.isCustom(codec)) {
            parent = value;
            codec.write(out, object);
            parent = value.parent();
        }
    }
}
