package dev.casty.runtime.durable.json;

import dev.casty.codec.Unpacker;
import dev.casty.journal.QueryableState;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.runtime.durable.signature.TypeShape;
import dev.casty.spi.QueryableFields;
import dev.casty.spi.StateType;
import io.netty.buffer.Unpooled;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts the serialized fields of a durable actor to the JSON that a database stores for SQL queries. */
public final class JsonState {
    /** A field larger than this isn't worth serializing, because its JSON is usually longer still. */
    public static final int MAX_FIELD_BYTES = QueryableState.MAX_CHARS;

    private static final String BEHAVIORS = "@behaviors";
    private static final String VERSION = "@version";

    private final StateType<?> type;
    private final QueryableFields fields;

    private JsonState(StateType<?> type) {
        this.type = type;
        fields = Objects.requireNonNull(type.queryable(), "the class must be queryable");
    }

    /** Supplies the serialized values of the fields. */
    public interface Values {
        /** Returns a field's serialized value; empty if it was never written, and null if it is too large. */
        byte @Nullable [] of(int field);
    }

    /**
     * Converts the state of an actor whose class is queryable.
     *
     * @param behaviors the serialized behavior stack, from bottom to top
     */
    public static QueryableState of(StateType<?> type, Values values, byte[] behaviors) {
        var state = new JsonState(type);
        String behavior = null;
        try {
            behavior = topmost(behaviors);
            return new QueryableState(type.name(), behavior, state.json(values, behavior == null ? null : behaviors));
        } catch (RuntimeException _) { // only a custom codec can read these bytes
            return new QueryableState(type.name(), behavior, null);
        }
    }

    private static @Nullable String topmost(byte[] behaviors) {
        var in = new Unpacker(Unpooled.wrappedBuffer(behaviors));
        int left = in.unpackArrayHeader();
        for (; left > 1; left--) {
            in.skip();
        }
        if (left == 0) {
            return null;
        }
        in.unpackMapHeader();
        return in.unpackKey();
    }

    private @Nullable String json(Values values, byte @Nullable [] behaviors) {
        var out = new JsonBuilder();
        if (type.numberOf(StateType.CUSTOM) >= 0) {
            return write(values.of(0), Signatures.parse(type.signature(0)), out) ? out.toString() : null;
        }
        out.literal("{");
        for (int field = 0; field < type.size(); field++) {
            var name = type.key(field).name();
            var value = fields.has(name) ? values.of(field) : new byte[0];
            if (value == null || (value.length > 0 && !writeField(name, value, type.signature(field), out))) {
                return null;
            }
        }
        if (type.version() > 1) {
            out.next(VERSION);
            out.literal(Integer.toString(type.version()));
        }
        if (behaviors != null && fields.isAll()) {
            out.next(BEHAVIORS);
            write(behaviors, new TypeShape.Elements(Signatures.parse(type.behaviorSignature()), false), out);
        }
        out.literal("}");
        return out.isFull() ? null : out.toString();
    }

    private boolean writeField(String name, byte[] value, String signature, JsonBuilder out) {
        out.next(name);
        return write(value, Signatures.parse(signature), out);
    }

    /** Writes a value, and returns whether it fit within the size limit. */
    private boolean write(byte @Nullable [] value, TypeShape form, JsonBuilder out) {
        if (value != null) {
            new JsonWriter(new Unpacker(Unpooled.wrappedBuffer(value)), fields.hidden(), out).read(form);
        }
        return value != null && !out.isFull();
    }
}
