package dev.casty.postgres.readmodel;

import dev.casty.runtime.classfile.ClassFile;
import java.io.IOException;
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

    /**
     * Returns a description of the first match, such as {@code "shop.Revenue uses SET LOCAL"}. A projection without a
     * readable class file, as in a native image, counts as a match, because its SQL is unknown.
     */
    static Optional<String> findIn(Class<?> projection) {
        var own = projection.getName().replace('.', '/');
        var file = read(projection, own).findAny();
        if (file.isEmpty()) {
            return Optional.of("the SQL of " + projection.getName() + " can't be checked without its class file");
        }
        var called = file.get().calledMethods().map(ClassFile.MethodRef::owner);
        return Stream.concat(Stream.of(own), called)
                .distinct()
                .filter(name -> organization(name).equals(organization(own)))
                .flatMap(name -> read(projection, name)
                        .flatMap(ClassFile::texts)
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

    /** Returns nothing for a class without a readable file. */
    private static Stream<ClassFile> read(Class<?> origin, String internalName) {
        try {
            return ClassFile.read(origin, internalName).stream();
        } catch (IOException e) {
            LoggerFactory.getLogger(origin).debug("The class file of {} can't be read", internalName, e);
            return Stream.empty();
        }
    }
}
