package dev.casty.runtime.classfile.escape;

import static dev.casty.runtime.classfile.escape.Origins.CREATED;
import static dev.casty.runtime.classfile.escape.Origins.NONE;
import static dev.casty.runtime.classfile.escape.Origins.OPERANDS;
import static dev.casty.runtime.classfile.escape.Origins.UNKNOWN;

import dev.casty.runtime.classfile.ClassFile.MethodRef;
import dev.casty.runtime.classfile.ClassFiles;
import dev.casty.runtime.classfile.Descriptors;
import dev.casty.runtime.classfile.Instruction.Dispatch;
import dev.casty.runtime.classfile.Instruction.Invoke;
import java.util.regex.Pattern;

/**
 * The summaries of the JDK's methods, from their specifications. A method never leaks its receiver, except through a
 * view that it returns, and it leaks each argument unless a pattern here says otherwise. The patterns match
 * {@code owner.name}.
 */
final class JdkCalls {
    private static final String COLLECTIONS_PACKAGE = "java/util/";
    private static final String SUPPLIER = "Ljava/util/function/Supplier;";

    private static final Pattern COLLECTION_TYPE =
            Pattern.compile("Ljava/(lang/Iterable|util/\\w*(Collection|List|Set|Map|Queue|Deque));");

    private static final Pattern FORGETS_COLLECTION = Pattern.compile("java/lang/String\\.join"
            + "|java/util/.*\\.(<init>|copyOf|(add|put|remove|retain|contains)All)"
            + "|java/util/Collections\\.(sort|shuffle|reverse|swap|rotate|fill|m(in|ax)|frequency|disjoint"
            + "|binarySearch|unmodifiable\\w+)");

    private static final Pattern FORGETS_FUNCTION = Pattern.compile(
            "java/.*\\.(forEach\\w*|removeIf|replaceAll|compute\\w*|merge|ifPresent\\w*|(any|all|none)Match)");

    private static final Pattern FORGETS_OBJECT = Pattern.compile("java/.*\\.equals"
            + "|java/lang/String\\.valueOf|java/lang/StringBuilder\\.append|java/io/PrintStream\\.print(ln)?"
            + "|java/util/Objects\\.(requireNonNull|isNull|nonNull|toString|hashCode)");

    private static final Pattern RETURNS_UNMODIFIABLE =
            Pattern.compile("java/util/(List|Set|Map)\\.(of|ofEntries|copyOf)|java/util/stream/Stream\\.toList"
                    + "|java/util/Collections\\.(empty|singleton|unmodifiable)\\w*");

    private static final Pattern RETURNS_NEW =
            Pattern.compile("java/util/EnumSet\\.(\\w*Of|of|range)" + "|java/util/\\w*Hash(Map|Set)\\.new\\w+");

    /** A collector stands for the collection that it creates, or that its supplier does. */
    private static final Pattern COLLECTS_INTO_NEW =
            Pattern.compile("java/util/stream/Collectors\\.(to(Unmodifiable)?(List|Set|Map|Collection)|groupingBy)");

    private static final Pattern RETURNS_ARGUMENT =
            Pattern.compile("java/util/Objects\\.requireNonNull|java/util/stream/Stream\\.collect");

    private JdkCalls() {}

    static boolean isInCollectionsPackage(String type) {
        return type.startsWith(COLLECTIONS_PACKAGE);
    }

    static boolean createsCollection(MethodRef method) {
        return method.isConstructor() && isCollection(Descriptors.ofClass(method.owner()));
    }

    static boolean isCollection(String type) {
        return COLLECTION_TYPE.matcher(type).matches();
    }

    static boolean mayBeCollection(String type) {
        return type.equals("Ljava/lang/Object;") || isCollection(type);
    }

    /** The JDK's own call sites concatenate, match patterns and implement records, all of which only read. */
    static Summary ofCallSite(MethodRef bootstrap) {
        return new Summary(ClassFiles.isJdk(bootstrap.owner()) ? NONE : OPERANDS, NONE, UNKNOWN);
    }

    static Summary of(Invoke call) {
        var method = call.method();
        var name = method.owner() + "." + method.name();
        int firstArgument = call.dispatch() == Dispatch.STATIC ? 0 : 1;
        // The entries of a map can modify it, and elements aren't followed.
        var escaped = method.name().matches("entrySet|sequencedEntrySet") ? Origins.operand(0) : NONE;
        var types = Descriptors.parameterSlots(method.descriptor());
        for (int index = 0; index < types.size(); index++) {
            escaped = forgets(name, types.get(index)) ? escaped : escaped.or(Origins.operand(firstArgument + index));
        }
        return new Summary(escaped, NONE, result(name, method.descriptor(), firstArgument));
    }

    private static boolean forgets(String name, String type) {
        if (type.equals(SUPPLIER) && COLLECTS_INTO_NEW.matcher(name).matches()) {
            return true;
        } else if (type.startsWith("Ljava/util/function/")) {
            return FORGETS_FUNCTION.matcher(name).matches();
        }
        return type.equals("Ljava/util/stream/Collector;")
                ? RETURNS_ARGUMENT.matcher(name).matches()
                : (isCollection(type) ? FORGETS_COLLECTION : FORGETS_OBJECT)
                        .matcher(name)
                        .matches();
    }

    private static Origins result(String name, String descriptor, int firstArgument) {
        if (RETURNS_UNMODIFIABLE.matcher(name).matches()) {
            return NONE;
        } else if (RETURNS_NEW.matcher(name).matches()) {
            return CREATED;
        } else if (COLLECTS_INTO_NEW.matcher(name).matches()) {
            int supplier = Descriptors.parameterSlots(descriptor).indexOf(SUPPLIER);
            return supplier < 0 ? CREATED : Origins.operand(supplier);
        } else if (RETURNS_ARGUMENT.matcher(name).matches()) {
            return Origins.operand(firstArgument);
        }
        return firstArgument > 0 && mayBeView(Descriptors.returnType(descriptor))
                ? UNKNOWN.or(Origins.operand(0))
                : UNKNOWN;
    }

    /** An iterator counts as a view. A stream doesn't, because it can't modify its source. */
    private static boolean mayBeView(String type) {
        return type.startsWith("L" + COLLECTIONS_PACKAGE) && !type.startsWith("Ljava/util/stream/");
    }
}
