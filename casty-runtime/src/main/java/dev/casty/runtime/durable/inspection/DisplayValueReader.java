package dev.casty.runtime.durable.inspection;

import dev.casty.codec.CodecException;
import dev.casty.codec.Unpacker;
import dev.casty.inspect.Value;
import dev.casty.inspect.Value.Entries;
import dev.casty.inspect.Value.Entry;
import dev.casty.inspect.Value.Hidden;
import dev.casty.inspect.Value.Items;
import dev.casty.inspect.Value.Literal;
import dev.casty.inspect.Value.Text;
import dev.casty.runtime.durable.signature.Mark;
import dev.casty.runtime.durable.signature.MarkedType;
import dev.casty.runtime.durable.signature.TypeShape;
import dev.casty.runtime.durable.signature.ValueWalker;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Converts one serialized value to a {@link Value} for inspectors, truncated to about a screen or two. */
final class DisplayValueReader extends ValueWalker<Value> {
    static final int MAX_ELEMENTS = 100;
    private static final int MAX_CHARS = 1_000;
    private static final int MAX_BYTES = 64;
    private static final int MAX_VALUES = 2_000;

    private final Set<String> hidden;
    /** The offset at which the real bytes end and any padding starts. */
    private final int length;

    private DisplayValueReader(byte[] bytes, int length, Set<String> hidden) {
        super(new Unpacker(Unpooled.wrappedBuffer(bytes)), length);
        this.length = length;
        this.hidden = hidden;
    }

    /**
     * Reads a value, redacting the components named in {@code hidden}.
     *
     * @throws CodecException if the bytes are malformed
     */
    static Value read(byte[] bytes, String signature, Set<String> hidden) {
        return new DisplayValueReader(bytes, bytes.length, hidden)
                .read(MarkedType.parse(signature).shape());
    }

    /** Reads a truncated value. The padding must cover the shortest possible encoding of the missing part. */
    static Value readTruncated(byte[] bytes, String signature, Set<String> hidden, int padding) {
        var padded = Arrays.copyOf(bytes, bytes.length + padding);
        return new DisplayValueReader(padded, bytes.length, hidden)
                .read(MarkedType.parse(signature).shape());
    }

    @Override
    protected Value literal(String text) {
        return new Literal(text);
    }

    /** Returns the path, which is the last part of a cluster address. */
    @Override
    protected Value ref() {
        var address = super.ref();
        while (address instanceof Items items && !items.values().isEmpty()) {
            address = items.values().getLast();
        }
        return address;
    }

    @Override
    protected Value string(String value) {
        if (value.length() <= MAX_CHARS) {
            return new Text(value, 0);
        }
        int cut = Character.isHighSurrogate(value.charAt(MAX_CHARS - 1)) ? MAX_CHARS - 1 : MAX_CHARS;
        return new Text(value.substring(0, cut), value.length() - cut);
    }

    @Override
    protected Value binary(byte[] value) {
        var hex = HexFormat.of().formatHex(value, 0, Math.min(value.length, MAX_BYTES));
        return new Literal(value.length + " bytes: " + hex + (value.length > MAX_BYTES ? "..." : ""));
    }

    @Override
    protected Value extension(int bytes) {
        return new Literal("an extension type of MessagePack");
    }

    @Override
    protected Value array(TypeShape.Elements form, Cursor cursor) {
        var values = collect(cursor, () -> read(form.element()));
        return form.isOptional() && values.size() == 1
                ? values.getFirst()
                : new Items(values, cursor.size() - values.size());
    }

    @Override
    protected Value map(TypeShape.Entries form, Cursor cursor) {
        var entries = collect(cursor, () -> entry(read(form.key()), form.value()));
        return new Entries(entries, cursor.size() - entries.size());
    }

    /** Reads elements up to the limits, dropping one that was cut off by the truncation. */
    private <E> List<E> collect(Cursor cursor, Supplier<E> reader) {
        var elements = new ArrayList<E>();
        while (valuesRead() < MAX_VALUES && elements.size() < MAX_ELEMENTS && cursor.next()) {
            var element = reader.get();
            if (in.offset() <= length) {
                elements.add(element);
            }
        }
        return elements;
    }

    /** Unlike a collection, a record shows all of its components regardless of the limits. */
    @Override
    protected Value parts(TypeShape.Composite form, Cursor cursor) {
        var entries = new ArrayList<Entry>();
        while (cursor.next()) {
            var name = in.unpackKey();
            var key = new Text(name, 0);
            entries.add(
                    form.is(name, Mark.SENSITIVE)
                            ? hide(key)
                            : entry(key, form.byName().getOrDefault(name, TypeShape.UNKNOWN)));
        }
        return new Entries(entries, cursor.size() - entries.size());
    }

    private Entry entry(Value key, TypeShape form) {
        if (key instanceof Text text && hidden.contains(text.text())) {
            return hide(key);
        }
        return new Entry(key, read(form));
    }

    private Entry hide(Value key) {
        in.skip();
        return new Entry(key, new Hidden());
    }
}
