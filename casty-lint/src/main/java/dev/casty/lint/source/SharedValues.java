package dev.casty.lint.source;

import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;

/** Finds the values that a receiver shares with its sender, because nothing copies them on the way. */
public final class SharedValues {
    /** The methods that return a view of their receiver. */
    private static final Pattern VIEW =
            Pattern.compile("keySet|values|entrySet|reversed|subList|(sub|head|tail|descending)(Map|Set)");

    /** The JDK's static methods that return a view of their arguments, or an object that refers to them. */
    private static final Pattern WRAPPER = Pattern.compile("unmodifiable\\w+|of|ofNullable|completedFuture");

    private SharedValues() {}

    /** Returns an expression and the expressions whose values it refers to without copying them. */
    public static Stream<TreePath> in(ClassIndex index, TreePath value) {
        return parts(index, value, new HashSet<>());
    }

    private static Stream<TreePath> parts(ClassIndex index, TreePath value, Set<Tree> seen) {
        return seen.add(value.getLeaf())
                ? Stream.concat(
                        Stream.of(value), directParts(index, value).stream().flatMap(each -> parts(index, each, seen)))
                : Stream.empty();
    }

    private static List<TreePath> directParts(ClassIndex index, TreePath value) {
        if (value.getLeaf() instanceof ConditionalExpressionTree choice) {
            return List.of(
                    Syntax.child(value, choice.getTrueExpression()), Syntax.child(value, choice.getFalseExpression()));
        }
        var element = index.trees().getElement(value);
        if (element == null) {
            return List.of();
        }
        if (element.getKind() == ElementKind.LOCAL_VARIABLE) {
            return index.values(element).size() == 1 ? index.values(element) : List.of();
        }
        var method = Syntax.methodName(value);
        if (VIEW.matcher(method).matches() && isFromJdk(index, element)) {
            return Syntax.receiver(value).stream().toList();
        }
        // List.of(array) copies the array.
        boolean wraps = WRAPPER.matcher(method).matches()
                && isFromJdk(index, element)
                && element instanceof ExecutableElement factory
                && !factory.isVarArgs();
        return wraps || Records.isImplicit(index.elements(), element) ? Syntax.arguments(value) : List.of();
    }

    private static boolean isFromJdk(ClassIndex index, Element method) {
        return index.elements()
                .getPackageOf(method)
                .getQualifiedName()
                .toString()
                .startsWith("java.");
    }

    /** Returns an expression that copies the container in a variable, for a help text. */
    public static String copyOf(Element variable) {
        var name = variable.getSimpleName();
        var type = variable.asType();
        if (Names.is(type, "java.util.Map")) {
            return "new LinkedHashMap<>(" + name + ")";
        }
        if (Names.is(type, "java.util.Collection")) {
            return (Names.is(type, "java.util.Set") ? "Set" : "List") + ".copyOf(" + name + ")";
        }
        return name + (Names.is(type, "java.lang.CharSequence") ? ".toString()" : ".clone()");
    }
}
