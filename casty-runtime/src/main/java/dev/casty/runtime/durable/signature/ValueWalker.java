package dev.casty.runtime.durable.signature;

import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Traverses one serialized value without its classes, and lets a subclass render each part. The value's {@link TypeShape},
 * where it is known, identifies the refs, JDK values and records that MessagePack alone doesn't reveal.
 *
 * @param <T> the rendering of a value
 */
public abstract class ValueWalker<T extends @Nullable Object> {
    private static final TypeShape.Elements ANY_ARRAY = new TypeShape.Elements(TypeShape.UNKNOWN, false);
    private static final TypeShape.Entries ANY_MAP = new TypeShape.Entries(TypeShape.UNKNOWN, TypeShape.UNKNOWN);

    protected final Unpacker in;
    private final int end;
    private int valuesRead;

    /** Creates a walker that visits no element starting at or after the offset {@code end}. */
    protected ValueWalker(Unpacker in, int end) {
        this.in = in.enteringEveryLevel();
        this.end = end;
    }

    /** Reads the next value. An array or map form is ignored if the bytes have another type. */
    public final T read(TypeShape form) {
        valuesRead++;
        return switch (form) {
            case TypeShape.Scalar value when value.letter() == 'R' -> ref();
            case TypeShape.Scalar value
            when JdkValues.supports(value.letter()) ->
                in.tryNil() ? literal("null") : jdkValue(JdkValues.read(value.letter(), in));
            case TypeShape.Elements elements when in.nextType() == ValueType.ARRAY -> readArray(elements);
            case TypeShape.Entries entries
            when in.nextType() == ValueType.MAP -> readMap(cursor -> map(entries, cursor));
            case TypeShape.Composite parts
            when in.nextType() == ValueType.MAP -> readMap(cursor -> parts(parts, cursor));
            default -> readUntyped();
        };
    }

    private T readUntyped() {
        return switch (in.nextType()) {
            case NIL -> {
                in.skip();
                yield literal("null");
            }
            case BOOLEAN -> literal(String.valueOf(in.unpackBoolean()));
            case INTEGER -> literal(String.valueOf(in.unpackLong()));
            case FLOAT -> floatingPoint(in.unpackFloat());
            case DOUBLE -> floatingPoint(in.unpackDouble());
            case STRING -> string(in.unpackString());
            case BINARY -> binary(in.unpackBinary());
            case ARRAY -> readArray(ANY_ARRAY);
            case MAP -> readMap(cursor -> map(ANY_MAP, cursor));
            case EXTENSION -> {
                int start = in.offset();
                in.skip();
                yield extension(in.offset() - start);
            }
        };
    }

    private T readArray(TypeShape.Elements form) {
        return readContents(in.unpackArrayHeader(), 1, cursor -> array(form, cursor));
    }

    private T readMap(Function<Cursor, T> renderer) {
        return readContents(in.unpackMapHeader(), 2, renderer);
    }

    /** Renders an array or map, and skips the elements that the renderer didn't visit. */
    private T readContents(int size, int valuesPerElement, Function<Cursor, T> renderer) {
        var cursor = new Cursor(size);
        in.enter();
        var result = renderer.apply(cursor);
        for (long left = (long) valuesPerElement * (size - cursor.visited); left > 0 && in.offset() < end; left--) {
            in.skip();
        }
        in.leave();
        return result;
    }

    /** Returns the number of values read so far, including nested ones. */
    protected final int valuesRead() {
        return valuesRead;
    }

    /** Renders null, a boolean or an integer. */
    protected abstract T literal(String text);

    protected abstract T string(String value);

    protected abstract T binary(byte[] value);

    protected abstract T extension(int bytes);

    /** Renders an array, reading one value after each successful {@link Cursor#next}. */
    protected abstract T array(TypeShape.Elements form, Cursor cursor);

    /** Renders a map, reading a key and a value after each successful {@link Cursor#next}. */
    protected abstract T map(TypeShape.Entries form, Cursor cursor);

    /** Renders a record or a value of a sealed type, both of which are maps with string keys. */
    protected T parts(TypeShape.Composite form, Cursor cursor) {
        return map(ANY_MAP, cursor);
    }

    protected T floatingPoint(Number value) {
        return literal(value.toString());
    }

    protected T jdkValue(Object value) {
        return literal(value.toString());
    }

    /** Reads and renders an actor's address. */
    protected T ref() {
        return readUntyped();
    }

    /** The position within an array or a map. */
    protected final class Cursor {
        private final int size;
        private int visited;

        private Cursor(int size) {
            this.size = size;
        }

        public int size() {
            return size;
        }

        /** Advances to the next element, which the caller must then read. Returns false if there is none. */
        public boolean next() {
            if (visited == size || in.offset() >= end) {
                return false;
            }
            visited++;
            return true;
        }
    }
}
