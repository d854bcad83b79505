package dev.casty.lint;

import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import dev.casty.lint.source.ActorClasses;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Handler;
import dev.casty.lint.source.Mutations;
import dev.casty.lint.source.Names;
import dev.casty.lint.source.Records;
import dev.casty.lint.source.Syntax;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.util.Elements;

/** Warns about a reply or message that contains a collection which the actor continues to modify. */
record EscapingStateCheck(Elements elements) implements Check {
    private static final String CODE = "CASTY-0608";

    /** A blocking {@code ask} is not included, because the actor can't modify the collection while it waits. */
    private static final Set<String> SENDS = Set.of("send", "askAsync", "reply");

    private static final List<String> SENDERS = List.of(Names.REF, Names.CONTEXT, "dev.casty.Recipient");

    /** The methods that return a view of their receiver. */
    private static final Pattern VIEW =
            Pattern.compile("keySet|values|entrySet|reversed|subList|(sub|head|tail|descending)(Map|Set)");

    /** The JDK's static methods that return a view of their arguments, or an object that refers to them. */
    private static final Pattern WRAPPER = Pattern.compile("unmodifiable\\w+|of|ofNullable|completedFuture");

    @Override
    public void check(ClassIndex index, TreePath actor, Warnings warnings) {
        var fields = new ActorFields(index, actor);
        for (var code : ActorClasses.ownCode(index.trees(), actor)) {
            sent(index, code).stream()
                    .flatMap(each -> parts(index, each, new HashSet<>()))
                    .flatMap(each -> fields.field(each).stream())
                    .filter(field -> fields.isModifiedInPlace(field) && !isReplaced(index, field, code))
                    .findFirst()
                    .ifPresent(field -> warnings.print(
                            CODE,
                            code,
                            field.getSimpleName()
                                    + " is shared with the receiver, but the actor continues to modify it",
                            List.of("send a copy, such as " + copyOf(field))));
        }
    }

    /** Returns the message of a send, or the reply of a handler's {@code return} statement. */
    private static Optional<TreePath> sent(ClassIndex index, TreePath code) {
        if (code.getLeaf() instanceof ReturnTree result && result.getExpression() != null) {
            return Syntax.ancestors(code)
                    .filter(each ->
                            each.getLeaf() instanceof MethodTree || each.getLeaf() instanceof LambdaExpressionTree)
                    .findFirst()
                    .flatMap(each -> Handler.of(index, each))
                    .map(any -> Syntax.child(code, result.getExpression()));
        }
        return SENDS.contains(Syntax.methodName(code))
                        && SENDERS.stream().anyMatch(each -> index.isMemberOf(code, each))
                ? Syntax.arguments(code).stream().findFirst()
                : Optional.empty();
    }

    /** Returns an expression and the expressions whose values it refers to without copying them. */
    private Stream<TreePath> parts(ClassIndex index, TreePath value, Set<Tree> seen) {
        return seen.add(value.getLeaf())
                ? Stream.concat(
                        Stream.of(value), directParts(index, value).stream().flatMap(each -> parts(index, each, seen)))
                : Stream.empty();
    }

    private List<TreePath> directParts(ClassIndex index, TreePath value) {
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
        if (VIEW.matcher(method).matches() && isFromJdk(element)) {
            return Syntax.receiver(value).stream().toList();
        }
        // List.of(array) copies the array.
        boolean wraps = WRAPPER.matcher(method).matches()
                && isFromJdk(element)
                && element instanceof ExecutableElement factory
                && !factory.isVarArgs();
        return wraps || Records.isImplicit(elements, element) ? Syntax.arguments(value) : List.of();
    }

    private boolean isFromJdk(Element method) {
        return elements.getPackageOf(method).getQualifiedName().toString().startsWith("java.");
    }

    /** If the sending method also reassigns the field, the receiver becomes the only owner of the old collection. */
    private static boolean isReplaced(ClassIndex index, Element field, TreePath send) {
        return Syntax.enclosingMethod(send).stream()
                .flatMap(method -> index.reachable(method, any -> true).stream())
                .anyMatch(each -> Mutations.isAssigned(each.tree())
                        && field.equals(index.trees().getElement(each.tree())));
    }

    private static String copyOf(Element field) {
        var name = field.getSimpleName();
        var type = field.asType();
        if (Names.is(type, "java.util.Map")) {
            return "new LinkedHashMap<>(" + name + ")";
        }
        if (Names.is(type, "java.util.Collection")) {
            return (Names.is(type, "java.util.Set") ? "Set" : "List") + ".copyOf(" + name + ")";
        }
        return name + (Names.is(type, "java.lang.CharSequence") ? ".toString()" : ".clone()");
    }
}
