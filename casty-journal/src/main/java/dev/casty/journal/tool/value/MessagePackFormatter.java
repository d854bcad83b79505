package dev.casty.journal.tool.value;

import dev.casty.codec.CodecException;
import dev.casty.codec.Unpacker;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.value.TextTree.Group;
import dev.casty.journal.tool.value.TextTree.Item;
import dev.casty.journal.tool.value.TextTree.Leaf;
import dev.casty.runtime.durable.signature.TypeShape;
import dev.casty.runtime.durable.signature.ValueWalker;
import dev.casty.runtime.durable.tracked.OrderMarks;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.function.Supplier;

/**
 * Formats one MessagePack value as JSON-like text, truncated to the given limits. Binary data, which JSON lacks, is
 * shown as {@code h'00ff'}.
 */
public final class MessagePackFormatter extends ValueWalker<TextTree> {
    private final byte[] source;
    private final PrintLimits limits;

    private MessagePackFormatter(byte[] bytes, PrintLimits limits) {
        super(new Unpacker(Unpooled.wrappedBuffer(bytes)), Integer.MAX_VALUE);
        source = bytes;
        this.limits = limits;
    }

    /**
     * Formats a value. With {@link PrintLimits#NONE}, {@link ValueParser} can parse the result back into the same value.
     *
     * @throws CodecException if the bytes are malformed
     */
    public static TextTree format(byte[] bytes, PrintLimits limits) {
        return new MessagePackFormatter(bytes, limits).next();
    }

    private TextTree next() {
        boolean isMarked = isExact() && OrderMarks.isAt(source, in.offset());
        var tree = read(TypeShape.UNKNOWN);
        return isMarked && tree instanceof Group group
                ? new Group(ValueParser.SORTED + group.brackets(), group.items(), group.omitted())
                : tree;
    }

    private boolean isExact() {
        return limits == PrintLimits.NONE;
    }

    @Override
    protected TextTree literal(String text) {
        return new Leaf(text);
    }

    @Override
    protected TextTree floatingPoint(Number value) {
        return new Leaf(value + (isExact() && value instanceof Float ? ValueParser.FLOAT_SUFFIX : ""));
    }

    @Override
    protected TextTree string(String value) {
        if (value.length() <= limits.chars()) {
            return new Leaf(Text.quoted(value));
        }
        int end = Character.isHighSurrogate(value.charAt(limits.chars() - 1)) ? limits.chars() - 1 : limits.chars();
        return new Leaf(
                Text.quoted(value.substring(0, end)) + "... " + Text.number(value.length() - end) + " more chars");
    }

    @Override
    protected TextTree binary(byte[] value) {
        int shown = Math.min(value.length, limits.bytes());
        var hex = "h'" + HexFormat.of().formatHex(value, 0, shown) + "'";
        return new Leaf(shown == value.length ? hex : hex + "... " + Text.number(value.length - shown) + " more bytes");
    }

    @Override
    protected TextTree extension(int bytes) {
        if (isExact()) {
            throw new CodecException("it contains a MessagePack extension type, which Casty never writes");
        }
        return new Leaf("an extension type of " + Text.bytes(bytes));
    }

    @Override
    protected TextTree array(TypeShape.Elements form, Cursor cursor) {
        return group("[]", cursor, () -> new Item(null, next()));
    }

    @Override
    protected TextTree map(TypeShape.Entries form, Cursor cursor) {
        return group("{}", cursor, () -> new Item(next().line(), next()));
    }

    private TextTree group(String brackets, Cursor cursor, Supplier<Item> reader) {
        var items = new ArrayList<Item>();
        while (valuesRead() < limits.values() && items.size() < limits.elements() && cursor.next()) {
            items.add(reader.get());
        }
        return new Group(brackets, items, cursor.size() - items.size());
    }
}
