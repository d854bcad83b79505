package dev.casty.runtime.durable.signature;

import dev.casty.codec.CodecException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Parses and compares type signatures, the short strings that record which type a value was written as. */
public final class Signatures {
    /** The signature of data that was written before signatures existed. */
    public static final String UNKNOWN = ".";

    /** Separates a type from its {@linkplain Mark marks}. */
    static final char MARKS = '|';

    /** Each snapshot and each recovery needs the ends of its class's signatures. */
    private static final Map<String, Integer> TYPE_ENDS = new ConcurrentHashMap<>();

    /** The memory budget needs the shapes of a class's fields for each of its actors. */
    private static final Map<String, TypeShape> SHAPES = new ConcurrentHashMap<>();

    private static final int MAX_CACHED = 1_000;
    private static final int MAX_CACHED_LENGTH = 2_000;

    private Signatures() {}

    /** Returns the index at which a signature's marks start, or its length if it has none. */
    static int endOfType(String signature) {
        int first = signature.indexOf(MARKS);
        if (first < 0) {
            return signature.length();
        }
        if (first == signature.length() - 1) {
            return first;
        }
        return cached(TYPE_ENDS, signature, each -> end(each, 0)); // a name may contain the separator
    }

    private static <T> T cached(Map<String, T> cache, String signature, Function<String, T> compute) {
        var value = cache.get(signature);
        if (value == null) {
            value = compute.apply(signature);
            if (signature.length() <= MAX_CACHED_LENGTH && cache.size() < MAX_CACHED) {
                cache.put(signature, value);
            }
        }
        return value;
    }

    /** Returns whether a signature records its marks, even if there are none. */
    public static boolean hasMarks(String signature) {
        return endOfType(signature) < signature.length();
    }

    /** Returns whether an erasure has removed components from the value. */
    public static boolean isErased(String signature) {
        return signature.indexOf(Mark.ERASED.symbol()) >= 0
                && MarkedType.parse(signature).is(Mark.ERASED);
    }

    /** Returns whether the type, or a component at any depth, is marked as sensitive. */
    public static boolean hasSensitivePart(String signature) {
        return signature.indexOf(Mark.SENSITIVE.symbol(), endOfType(signature)) >= 0;
    }

    /** Returns the signature of a list of such values. */
    public static String listOf(String signature) {
        return '[' + signature;
    }

    public static String withoutMarks(String signature) {
        return signature.substring(0, endOfType(signature));
    }

    /** Adds a mark of the whole value to a signature that records its marks. */
    public static String with(Mark mark, String signature) {
        var type = MarkedType.parse(signature);
        return !type.hasMarks() || type.is(mark) ? signature : signature + mark.symbol() + ':';
    }

    /**
     * Checks that a value written as one type can be read as another.
     *
     * @param written the signature of the stored type
     * @param read the signature of the current type
     * @throws CodecException if the types are incompatible, or a signature is malformed
     */
    public static void requireReadable(String written, String read) {
        if (!written.equals(read) && !withoutMarks(written).equals(withoutMarks(read))) {
            new CompatibilityCheck()
                    .compare(new SignatureReader(written, 0).read(), new SignatureReader(read, 0).read());
        }
    }

    /**
     * Returns the end index of the signature that starts at the given index.
     *
     * @throws CodecException if no valid signature starts there
     */
    public static int end(String text, int start) {
        var reader = new SignatureReader(text, start);
        reader.read();
        return reader.end();
    }

    /** Splits concatenated signatures. */
    public static List<String> split(String text) {
        var all = new ArrayList<String>();
        for (int position = 0;
                position < text.length();
                position += all.getLast().length()) {
            all.add(text.substring(position, end(text, position)));
        }
        return all;
    }

    /**
     * Parses a signature.
     *
     * @throws CodecException if it is malformed
     */
    public static TypeShape parse(String signature) {
        return cached(SHAPES, signature, each -> new SignatureReader(each, 0).read());
    }

    /** Returns a readable name of the type, without record components, such as {@code "Map<String, record>"}. */
    public static String label(String signature) {
        return TypeShape.label(parse(signature));
    }
}
