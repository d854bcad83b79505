package dev.casty.journal.tool.value;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.durable.tracked.OrderMarks;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.HexFormat;

/**
 * Parses the text of an export file back into MessagePack. The syntax is JSON, except that map keys may be any value,
 * {@code h'00ff'} is binary data, {@code 0.1f} is a {@code float}, and a collection may have a {@link SortMark}.
 */
public final class ValueParser {
    static final String FLOAT_SUFFIX = "f";

    /** Precedes a case-insensitive collection, or one that is sorted by {@code BigDecimal}. */
    static final String SORTED = "sorted";

    /** The depth of a state, plus the object around it. */
    private static final int MAX_DEPTH = Unpacker.MAX_ENCODED_DEPTH + 1;

    private final ValueLexer text;

    private ValueParser(ValueLexer text) {
        this.text = text;
    }

    /**
     * Parses a text that consists of one value.
     *
     * @throws UsageException on a syntax error
     */
    public static byte[] parse(String text) {
        var source = new ValueLexer(text);
        var out = Unpooled.buffer(text.length() + 1);
        new ValueParser(source).value(out, 0);
        if (!source.isAtEnd()) {
            throw source.expected("the end of the text after the value");
        }
        return ByteBufUtil.getBytes(out);
    }

    private void value(ByteBuf out, int depth) {
        if (depth > MAX_DEPTH) {
            throw text.expected("values nested at most " + Unpacker.MAX_ENCODED_DEPTH + " deep");
        }
        if (text.accept('[')) {
            array(out, depth);
        } else if (text.accept('{')) {
            map(out, depth);
        } else if (text.peek() == '"') {
            new Packer(out).packString(text.string());
        } else {
            word(out, text.word(), depth);
        }
    }

    private void array(ByteBuf out, int depth) {
        var elements = Unpooled.buffer();
        int count = 0;
        if (!text.accept(']')) {
            do {
                value(elements, depth + 1);
                count++;
            } while (text.accept(','));
            text.require(']', "',' or ']' after an element");
        }
        new Packer(out).packArrayHeader(count);
        out.writeBytes(elements);
    }

    private void map(ByteBuf out, int depth) {
        var entries = Unpooled.buffer();
        var keys = new HashSet<ByteBuffer>();
        if (!text.accept('}')) {
            do {
                int start = entries.writerIndex();
                value(entries, depth + 1);
                if (!keys.add(ByteBuffer.wrap(ByteBufUtil.getBytes(entries, start, entries.writerIndex() - start)))) {
                    throw text.expected("unique keys in a map, but the previous key is a duplicate");
                }
                text.require(':', "':' after a key");
                value(entries, depth + 1);
            } while (text.accept(','));
            text.require('}', "',' or '}' after a value");
        }
        new Packer(out).packMapHeader(keys.size());
        out.writeBytes(entries);
    }

    private void word(ByteBuf out, String word, int depth) {
        var packer = new Packer(out);
        switch (word) {
            case "null" -> packer.packNil();
            case "true" -> packer.packBoolean(true);
            case "false" -> packer.packBoolean(false);
            case "h" -> packer.packBinary(binary());
            case SORTED -> sorted(out, depth);
            default -> number(packer, word);
        }
    }

    private void sorted(ByteBuf out, int depth) {
        if (text.peek() != '{' && text.peek() != '[') {
            throw text.expected("{..} or [..] after " + SORTED);
        }
        var plain = Unpooled.buffer();
        value(plain, depth);
        var marked = OrderMarks.marked(ByteBufUtil.getBytes(plain));
        if (!OrderMarks.isAt(marked, 0)) {
            throw text.expected("a decimal or a string of less than 64 KiB as the first key of the sorted collection");
        }
        out.writeBytes(marked);
    }

    private byte[] binary() {
        var hex = text.quotedHex();
        try {
            return HexFormat.of().parseHex(hex);
        } catch (IllegalArgumentException _) {
            throw text.invalidToken("two hexadecimal digits for each byte, as in h'00ff'");
        }
    }

    private void number(Packer packer, String word) {
        try {
            if (word.matches("-?[0-9]+")) {
                packer.packLong(Long.parseLong(word));
            } else if (word.endsWith(FLOAT_SUFFIX)) {
                // Java accepts the suffix only after digits.
                packer.packFloat(Float.parseFloat(word.replaceFirst("(NaN|Infinity)f$", "$1")));
            } else if (word.endsWith("d")) { // Double.parseDouble would accept this suffix
                throw new NumberFormatException();
            } else {
                packer.packDouble(Double.parseDouble(word));
            }
        } catch (NumberFormatException _) {
            throw text.invalidToken(
                    "a value: a number of up to 64 bits, a string in \", h'..', null, true, false, [..] or {..}");
        }
    }
}
