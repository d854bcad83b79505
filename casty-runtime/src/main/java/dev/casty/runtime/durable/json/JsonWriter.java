package dev.casty.runtime.durable.json;

import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import dev.casty.runtime.durable.signature.JdkValues;
import dev.casty.runtime.durable.signature.TypeShape;
import dev.casty.runtime.durable.signature.ValueWalker;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Converts one serialized value to JSON. Records and maps become objects, a value of a sealed type becomes an object
 * with the type's name as its only key, and an empty optional becomes null. JDK values that JSON lacks become the
 * result of their {@code toString()}.
 */
final class JsonWriter extends ValueWalker<@Nullable Void> {
    /** The most decimal places that PostgreSQL's JSONB accepts. */
    private static final int MAX_SCALE = 16_383;

    private final Set<String> hidden;
    private final JsonBuilder out;

    /** Creates a writer that omits the members named in {@code hidden}. */
    JsonWriter(Unpacker in, Set<String> hidden, JsonBuilder out) {
        super(in, Integer.MAX_VALUE);
        this.hidden = hidden;
        this.out = out;
    }

    @Override
    protected @Nullable Void literal(String text) {
        out.literal(text);
        return null;
    }

    @Override
    protected @Nullable Void string(String value) {
        out.string(value);
        return null;
    }

    @Override
    protected @Nullable Void binary(byte[] value) {
        out.binary(value);
        return null;
    }

    @Override
    protected @Nullable Void extension(int bytes) {
        return literal("null");
    }

    /** JSON has no NaN or infinity, so those become strings. */
    @Override
    protected @Nullable Void floatingPoint(Number value) {
        return Double.isFinite(value.doubleValue()) ? literal(value.toString()) : string(value.toString());
    }

    @Override
    protected @Nullable Void jdkValue(Object value) {
        boolean isNumber =
                value instanceof BigInteger || (value instanceof BigDecimal decimal && decimal.scale() <= MAX_SCALE);
        return isNumber ? literal(value.toString()) : string(value.toString());
    }

    @Override
    protected @Nullable Void ref() {
        var path = path();
        return path == null ? literal("null") : string(path);
    }

    /** Reads an address and returns its last string, the actor's path. An asker and a null ref have none. */
    private @Nullable String path() {
        if (in.nextType() == ValueType.STRING) {
            return in.unpackString();
        }
        String path = null;
        if (in.nextType() == ValueType.ARRAY) {
            int left = in.unpackArrayHeader();
            in.enter();
            for (; left > 0; left--) {
                var next = path();
                path = next == null ? path : next;
            }
            in.leave();
        } else {
            in.skip();
        }
        return path;
    }

    @Override
    protected @Nullable Void array(TypeShape.Elements form, Cursor cursor) {
        if (form.isOptional()) {
            while (cursor.next()) {
                read(form.element());
            }
            return cursor.size() == 0 ? literal("null") : null;
        }
        literal("[");
        while (!out.isFull() && cursor.next()) {
            out.next();
            read(form.element());
        }
        return literal("]");
    }

    @Override
    protected @Nullable Void map(TypeShape.Entries form, Cursor cursor) {
        return object(cursor, () -> key(form.key()), key -> form.value());
    }

    @Override
    protected @Nullable Void parts(TypeShape.Composite form, Cursor cursor) {
        return object(cursor, in::unpackKey, name -> form.byName().getOrDefault(name, TypeShape.UNKNOWN));
    }

    private @Nullable Void object(Cursor cursor, Supplier<String> keys, Function<String, TypeShape> valueForms) {
        literal("{");
        while (!out.isFull() && cursor.next()) {
            var key = keys.get();
            if (hidden.contains(key)) {
                in.skip();
            } else {
                out.next(key);
                read(valueForms.apply(key));
            }
        }
        return literal("}");
    }

    /** Reads a map key. JSON keys must be strings, so any other key becomes the text that it has as a value. */
    private String key(TypeShape form) {
        if (in.tryNil()) {
            return "null";
        } else if (in.nextType() == ValueType.STRING) {
            return in.unpackString();
        } else if (form instanceof TypeShape.Scalar value && JdkValues.supports(value.letter())) {
            return JdkValues.read(value.letter(), in).toString();
        } else if (form instanceof TypeShape.Scalar value && value.letter() == 'R') {
            return String.valueOf(path());
        }
        var text = new JsonBuilder();
        new JsonWriter(in, hidden, text).read(form);
        out.inheritOverflow(text);
        return text.toString();
    }
}
