package dev.casty.postgres.readmodel;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Finds SQL whose effect or value lasts for a whole transaction, so that one event of a batch would pass it on to the next.
 *
 * <p>PostgreSQL lists neither a transaction's statements nor its custom settings, and a framework's connection can't be
 * observed. The search therefore reads the string constants of a projection's class, and of the application's classes that it
 * calls. It goes no deeper, because that would reach most of the application.
 * A false match costs the batching, which makes a rebuild many times slower.
 */
final class TransactionScopedSql {
    /** The SQL that counts everywhere. Both expressions ignore case, and mean the same in Java and in PostgreSQL. */
    static final String STATE = "(?<![a-z0-9_])(set\\s+(local|constraints)(?=\\s)"
            + "|(set_config|txid_current|pg_current_xact_id)(?=\\s*\\())";

    /** The time functions. They are common and mostly harmless, so they count only in writes and indexed defaults. */
    static final String TIME = "(?<![a-z0-9_])((now|transaction_timestamp)(?=\\s*\\()"
            + "|(current_time|current_timestamp|localtimestamp)(?![a-z0-9_]))";

    private static final Pattern IN_ANY_STRING = Pattern.compile(STATE, Pattern.CASE_INSENSITIVE);
    private static final Pattern IN_WRITE = Pattern.compile(STATE + "|" + TIME, Pattern.CASE_INSENSITIVE);
    private static final Pattern WRITE = Pattern.compile(
            "\\b((insert|merge)\\s+into|update\\s.*?\\bset)\\b", Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    private static final Pattern ORGANIZATION = Pattern.compile("((com|org|net|io)/)?[^/]+/");

    private TransactionScopedSql() {}

    /** Returns a description of the first match, such as {@code "shop.Revenue uses SET LOCAL"}. */
    static Optional<String> findIn(Class<?> projection) {
        var own = projection.getName().replace('.', '/');
        return Stream.concat(Stream.of(own), ConstantPool.read(projection, own).calledClasses().stream())
                .distinct()
                .filter(name -> organization(name).equals(organization(own)))
                .flatMap(name -> ConstantPool.read(projection, name).texts().stream()
                        .flatMap(TransactionScopedSql::matches)
                        .map(match -> name.replace('/', '.') + " uses " + match))
                .findFirst();
    }

    static Stream<String> matches(String sql) {
        var pattern = WRITE.matcher(sql).find() ? IN_WRITE : IN_ANY_STRING;
        return pattern.matcher(sql).results().map(MatchResult::group);
    }

    /** Returns the beginning of a package, which tells the application from libraries that know every SQL function. */
    private static String organization(String internalName) {
        var matcher = ORGANIZATION.matcher(internalName);
        return matcher.lookingAt() ? matcher.group() : "";
    }

    /**
     * The part of a class file that has its constants (JVMS §4.4).
     *
     * @param texts the strings in the code and in the annotations, and all names
     */
    private record ConstantPool(List<String> texts, List<String> calledClasses) {
        private static final ConstantPool EMPTY = new ConstantPool(List.of(), List.of());
        private static final int HEADER_BYTES = 8;

        /** Returns an empty pool for a class without a readable file. */
        static ConstantPool read(Class<?> origin, String internalName) {
            try (var file = origin.getResourceAsStream("/" + internalName + ".class")) {
                return file == null ? EMPTY : parse(new DataInputStream(new BufferedInputStream(file)));
            } catch (IOException e) {
                LoggerFactory.getLogger(origin).debug("The class file of {} can't be read", internalName, e);
                return EMPTY;
            }
        }

        private static ConstantPool parse(DataInputStream in) throws IOException {
            Map<Integer, String> texts = new HashMap<>();
            Map<Integer, Integer> classNames = new HashMap<>();
            var owners = new ArrayList<Integer>();
            in.skipNBytes(HEADER_BYTES);
            int count = in.readUnsignedShort();
            int index = 1;
            while (index < count) {
                int tag = in.readUnsignedByte();
                switch (tag) {
                    case 1 -> texts.put(index, in.readUTF()); // Utf8
                    case 7 -> classNames.put(index, in.readUnsignedShort()); // Class
                    case 10, 11 -> { // Methodref, InterfaceMethodref
                        owners.add(in.readUnsignedShort());
                        in.skipNBytes(2);
                    }
                    case 8, 16, 19, 20 -> in.skipNBytes(2);
                    case 15 -> in.skipNBytes(3);
                    case 3, 4, 9, 12, 17, 18 -> in.skipNBytes(4);
                    case 5, 6 -> in.skipNBytes(8);
                    default -> throw new IOException("unknown constant pool tag " + tag);
                }
                index += tag == 5 || tag == 6 ? 2 : 1; // a long or a double takes two entries
            }
            return new ConstantPool(
                    List.copyOf(texts.values()),
                    owners.stream()
                            .map(classNames::get)
                            .map(texts::get)
                            .filter(Objects::nonNull)
                            .toList());
        }
    }
}
