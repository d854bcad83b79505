package dev.casty.lint.source;

import com.sun.source.tree.ArrayAccessTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.util.TreePath;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/** Recognizes the JDK's mutable containers, and the expressions that assign a variable or modify its container. */
public final class Mutations {
    /** Mutable classes that are not thread-safe. Their subclasses count too. */
    private static final List<String> UNSYNCHRONIZED = List.of(
            "java.lang.StringBuilder",
            "java.util.ArrayDeque",
            "java.util.ArrayList",
            "java.util.BitSet",
            "java.util.EnumMap",
            "java.util.EnumSet",
            "java.util.HashMap",
            "java.util.HashSet",
            "java.util.IdentityHashMap",
            "java.util.LinkedList",
            "java.util.PriorityQueue",
            "java.util.TreeMap",
            "java.util.TreeSet",
            "java.util.WeakHashMap");

    private static final Pattern MUTATOR =
            Pattern.compile("(add|append|compute|delete|insert|offer|poll|put|remove|replace|set)([A-Z]\\w*)?"
                    + "|clear|flip|merge|pop|push|retainAll|reverse|sort");

    /** The methods of {@code Collections} and {@code Arrays} that modify their first argument. */
    private static final Set<String> STATIC_MUTATORS =
            Set.of("addAll", "fill", "reverse", "rotate", "setAll", "shuffle", "sort", "swap");

    private static final Set<Tree.Kind> INCREMENTS = Set.of(
            Tree.Kind.PREFIX_INCREMENT,
            Tree.Kind.PREFIX_DECREMENT,
            Tree.Kind.POSTFIX_INCREMENT,
            Tree.Kind.POSTFIX_DECREMENT);

    private Mutations() {}

    /** Returns whether a type is an array, or a mutable JDK container that is not thread-safe. */
    public static boolean isUnsynchronized(TypeMirror type) {
        return type.getKind() == TypeKind.ARRAY || UNSYNCHRONIZED.stream().anyMatch(each -> Names.is(type, each));
    }

    /** Returns whether a variable is declared as such a type, or is assigned a value that has one. */
    public static boolean holdsUnsynchronized(ClassIndex index, Element variable) {
        var types = index.values(variable).stream().flatMap(each -> index.type(index.resolve(each)).stream());
        return Stream.concat(Stream.of(variable.asType()), types).anyMatch(Mutations::isUnsynchronized);
    }

    /** Returns whether an expression is the target of an assignment, increment or decrement. */
    public static boolean isAssigned(TreePath use) {
        return switch (Syntax.parent(use).getLeaf()) {
            case AssignmentTree assignment -> Syntax.isChild(use, assignment.getVariable());
            case CompoundAssignmentTree assignment -> Syntax.isChild(use, assignment.getVariable());
            case UnaryTree operation -> INCREMENTS.contains(operation.getKind());
            default -> false;
        };
    }

    /** Returns whether the container that an expression evaluates to is modified there. A ref is no container. */
    public static boolean isModified(ClassIndex index, TreePath use) {
        var parent = Syntax.parent(use);
        if (parent.getLeaf() instanceof ArrayAccessTree access) {
            return Syntax.isChild(use, access.getExpression()) && (isAssigned(parent) || isModifiedRow(index, parent));
        }
        if (parent.getLeaf() instanceof MethodInvocationTree call
                && STATIC_MUTATORS.contains(Syntax.methodName(parent))) {
            return (index.isMemberOf(parent, "java.util.Collections") || index.isMemberOf(parent, "java.util.Arrays"))
                    && Syntax.isChild(use, call.getArguments().getFirst());
        }
        return Syntax.callOn(use)
                .filter(call -> MUTATOR.matcher(Syntax.methodName(call)).matches() && !RefCall.isOperation(index, call))
                .isPresent();
    }

    private static boolean isModifiedRow(ClassIndex index, TreePath element) {
        return index.type(element).filter(Mutations::isUnsynchronized).isPresent() && isModified(index, element);
    }
}
