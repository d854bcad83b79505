package dev.casty.journal.tool;

import dev.casty.codec.CodecException;
import dev.casty.codec.Unpacker;
import dev.casty.journal.tool.Shown.Group;
import dev.casty.journal.tool.Shown.Item;
import dev.casty.journal.tool.Shown.Leaf;
import dev.casty.runtime.signature.Form;
import dev.casty.runtime.signature.ValueWalker;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.function.Supplier;

/**
 * Formats one MessagePack value as JSON-like text, truncated to the given limits. Binary data, which JSON lacks, is
 * shown as {@code h'00ff'}.
 */
final class Values extends ValueWalker<Shown> {
    private final Limits limits;

    private Values(byte[] bytes, Limits limits) {
        super(new Unpacker(Unpooled.wrappedBuffer(bytes)), Integer.MAX_VALUE);
        this.limits = limits;
    }

    /**
     * Formats a value. With {@link Limits#NONE}, {@link ValueParser} can parse the result back into the same value.
     *
     * @throws CodecException if the bytes are malformed
     */
    static Shown format(byte[] bytes, Limits limits) {
        return new Values(bytes, limits).read(Form.UNKNOWN);
    }

    private boolean isExact() {
        return limits == Limits.NONE;
    }

    @Override
    protected Shown literal(String text) {
        return new Leaf(text);
    }

    @Override
    protected Shown floatingPoint(Number value) {
        return new Leaf(value + (isExact() && value instanceof Float ? ValueParser.FLOAT_SUFFIX : ""));
    }

    @Override
    protected Shown string(String value) {
        if (value.length() <= limits.chars()) {
            return new Leaf(Text.quoted(value));
        }
        int end = Character.isHighSurrogate(value.charAt(limits.chars() - 1)) ? limits.chars() - 1 : limits.chars();
        return new Leaf(
                Text.quoted(value.substring(0, end)) + "... " + Text.number(value.length() - end) + " more chars");
    }

    @Override
    protected Shown binary(byte[] value) {
        int shown = Math.min(value.length, limits.bytes());
        var hex = "h'" + HexFormat.of().formatHex(value, 0, shown) + "'";
        return new Leaf(shown == value.length ? hex : hex + "... " + Text.number(value.length - shown) + " more bytes");
    }

    @Override
    protected Shown extension(int bytes) {
        if (isExact()) {
            throw new CodecException("it contains a MessagePack extension type, which Casty never writes");
        }
        return new Leaf("an extension type of " + Text.bytes(bytes));
    }

    @Override
    protected Shown array(Form.Elements form, Cursor cursor) {
        return group("[]", cursor, () -> new Item(null, read(form.element())));
    }

    @Override
    protected Shown map(Form.Entries form, Cursor cursor) {
        return group("{}", cursor, () -> new Item(read(form.key()).line(), read(form.value())));
    }

    private Shown group(String brackets, Cursor cursor, Supplier<Item> reader) {
        var items = new ArrayList<Item>();
        while (valuesRead() < limits.values() && items.size() < limits.elements() && cursor.next()) {
            items.add(reader.get());
        }
        return new Group(brackets, items, cursor.size() - items.size());
    }
}
