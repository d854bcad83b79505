package dev.casty.runtime.classfile.initial;

import dev.casty.runtime.classfile.ClassFile.MethodRef;
import java.util.regex.Pattern;

/** Judges the methods of the JDK and of Kotlin's standard library by their names. */
final class LibraryCalls {
    private static final Pattern LIBRARY = Pattern.compile("(java|javax|jdk|sun|kotlin)/.*|\\[.*");

    private static final Pattern CHANGING = Pattern.compile(String.join(
            "|",
            "java/lang/System\\.(currentTimeMillis|nanoTime)\\(.*",
            "java/time/(Instant|\\w+Time)\\.now\\((Ljava/time/ZoneId;)?\\).*",
            "java/util/(Date|Random|SplittableRandom)\\.<init>\\(\\)V",
            "java/util/(Random|SplittableRandom|random/RandomGenerator)\\.next.*",
            "java/util/UUID\\.randomUUID\\(.*",
            "java/lang/(Strict)?Math\\.random\\(.*",
            "java/(util/concurrent/ThreadLocal|security/Secure)Random\\..*",
            "kotlin/random/Random\\$Default\\..*"));

    /** These classes compute their results from their operands, apart from the methods in {@link #IMPURE}. */
    private static final Pattern PURE = Pattern.compile(String.join(
            "|",
            "java/lang/(Object|Record|Enum|Class|String\\w*|Char\\w+|Boolean|Byte|Short|Integer|Long|Float|Double|Number)",
            "java/lang/(Math|StrictMath|Iterable|Comparable|\\w+Exception)",
            "java/(net/(URI|URL(En|De)coder|IDN)|nio/file/Paths?|security/MessageDigest|text/Normalizer|util/zip/CRC32C?)",
            "java/(math|time|util/stream|util/regex|nio/charset)/.*",
            "java/util/\\w*(Collections?|List|Set|Map|Queue|Deque|Iterator)(\\$Entry)?",
            "java/util/(Arrays|Objects|Optional\\w*|Comparator|UUID|Locale|Currency|StringJoiner|HexFormat|Base64.*)",
            "java/util/concurrent/(Concurrent\\w+|CopyOnWrite\\w+|TimeUnit)",
            "kotlin/(jvm/internal|text|collections|ranges|comparisons)/.*|kotlin/(Pair|Triple|TuplesKt)",
            "\\[.*"));

    private static final Pattern IMPURE = Pattern.compile(String.join(
            "|",
            ".*\\.(now|dateNow|shuffled?|random\\w*)\\(.*",
            ".*(Random|Clock|InstantSource).*",
            "java/lang/Object\\.(hashCode|toString)\\(.*"));

    private static final Pattern MUTATOR = Pattern.compile(
            "(add|put|set|remove|retain|replace|compute|merge|clear|offer|poll|push|pop|next|append).*");

    private LibraryCalls() {}

    static boolean isLibrary(String className) {
        return LIBRARY.matcher(className).matches();
    }

    static Variability of(MethodRef method) {
        var text = method.owner() + "." + method.name() + method.descriptor();
        if (CHANGING.matcher(text).matches()) {
            return Variability.CHANGING;
        }
        return PURE.matcher(method.owner()).matches() && !IMPURE.matcher(text).matches()
                ? Variability.FIXED
                : Variability.UNKNOWN;
    }

    /** Whether a method changes a collection, an iterator or a string builder. */
    static boolean mutates(MethodRef method) {
        return isContainer("L" + method.owner() + ";")
                && MUTATOR.matcher(method.name()).matches();
    }

    static boolean isContainer(String descriptor) {
        return descriptor.matches(
                "\\[.*|Ljava/util/.*(Collection|List|Set|Map|Queue|Deque|Iterator);|Ljava/lang/StringBu\\w+;");
    }

    static boolean isImmutable(String descriptor) {
        return descriptor.matches(".|Ljava/(lang/(String|Integer|Long)|util/UUID|math/\\w+|time/\\w+);");
    }
}
