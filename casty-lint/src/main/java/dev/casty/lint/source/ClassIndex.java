package dev.casty.lint.source;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Elements;

/**
 * The methods of a top-level class and its nested classes, and the places where each method and variable is used. Other
 * classes are not indexed, because javac may not have analyzed them yet, or may already have discarded their trees.
 */
public final class ClassIndex {
    private final Trees trees;
    private final Elements elements;
    private final TreePath topLevel;
    private final Map<Element, TreePath> methods = new HashMap<>();
    private final Map<Element, List<TreePath>> uses = new HashMap<>();
    private final Map<Element, List<TreePath>> values = new HashMap<>();
    private boolean isScanned;

    /**
     * A tree that is executed when some code runs.
     *
     * @param site the call in that code which leads to the tree, or the tree itself if it is part of that code
     */
    public record Reached(TreePath tree, TreePath site) {}

    public ClassIndex(Trees trees, Elements elements, TreePath topLevel) {
        this.trees = trees;
        this.elements = elements;
        this.topLevel = topLevel;
    }

    /** Scans the class at the first lookup, because most classes have nothing to do with actors. */
    private void scan() {
        if (!isScanned) {
            isScanned = true;
            Syntax.descendants(topLevel).forEach(this::add);
        }
    }

    private void add(TreePath path) {
        switch (path.getLeaf()) {
            case MethodTree _ -> element(path).ifPresent(each -> methods.put(each, path));
            case VariableTree variable
            when variable.getInitializer() != null -> put(values, path, Syntax.child(path, variable.getInitializer()));
            case AssignmentTree assignment ->
                put(
                        values,
                        Syntax.child(path, assignment.getVariable()),
                        Syntax.child(path, assignment.getExpression()));
            case IdentifierTree _ -> put(uses, path, path);
            case MemberSelectTree _ -> put(uses, path, path);
            case MemberReferenceTree _ -> put(uses, path, path);
            default -> {}
        }
    }

    private void put(Map<Element, List<TreePath>> map, TreePath key, TreePath value) {
        element(key)
                .ifPresent(each ->
                        map.computeIfAbsent(each, _ -> new ArrayList<>()).add(value));
    }

    public Trees trees() {
        return trees;
    }

    public Elements elements() {
        return elements;
    }

    /** Returns the element that a tree declares or refers to. A compile error may leave it without one. */
    public Optional<Element> element(TreePath path) {
        return Optional.ofNullable(trees.getElement(path));
    }

    public Optional<TypeMirror> type(TreePath path) {
        return Optional.ofNullable(trees.getTypeMirror(path));
    }

    /** Returns whether the type of an expression is the named class or a subtype of it. */
    public boolean hasType(TreePath path, String name) {
        return type(path).filter(each -> Names.is(each, name)).isPresent();
    }

    /** Returns whether a tree is a call of the named method on an actor's context. */
    public boolean isContextCall(TreePath call, String method) {
        return Syntax.methodName(call).equals(method) && isMemberOf(call, Names.CONTEXT);
    }

    /** Returns whether an expression is a ref from {@code deliverTo} or one of its variants. */
    public boolean isDeliveryRef(TreePath expression) {
        var value = resolve(expression);
        return value.getLeaf() instanceof MethodInvocationTree && Names.isDeliverTo(trees.getElement(value));
    }

    /** Returns whether the tree declares a method with one of Casty's annotations, given by its simple name. */
    public boolean isMethodWith(TreePath path, String annotation) {
        return path.getLeaf() instanceof MethodTree
                && element(path).stream().anyMatch(each -> Names.isAnnotated(each, annotation));
    }

    /** Returns whether a tree refers to a member of the named class or of a subtype. */
    public boolean isMemberOf(TreePath path, String type) {
        return element(path).filter(each -> Names.isMemberOf(each, type)).isPresent();
    }

    /** Returns the places that mention a variable or method. */
    public List<TreePath> uses(Element element) {
        scan();
        return uses.getOrDefault(element, List.of());
    }

    /** Returns the initializer of a variable and all expressions that are assigned to it. */
    public List<TreePath> values(Element variable) {
        scan();
        return values.getOrDefault(variable, List.of());
    }

    /** Replaces a local variable or field that is assigned in only one place with the assigned expression. */
    public TreePath resolve(TreePath expression) {
        var seen = new HashSet<Element>();
        var resolved = expression;
        while (trees.getElement(resolved) instanceof VariableElement variable
                && (variable.getKind() == ElementKind.LOCAL_VARIABLE || variable.getKind() == ElementKind.FIELD)
                && values(variable).size() == 1
                && seen.add(variable)) {
            resolved = values(variable).getFirst();
        }
        return resolved;
    }

    /** Returns the declaration of the method in a call or method reference, if it is in this class. */
    public Optional<TreePath> callee(TreePath call) {
        scan();
        return Syntax.methodName(call).isEmpty()
                ? Optional.empty()
                : element(call).map(methods::get);
    }

    /** Returns the trees in {@code code} and in the methods of this class that it calls, directly or indirectly. */
    public List<Reached> reachable(TreePath code, Predicate<TreePath> isIncluded) {
        var found = new ArrayList<Reached>();
        var visited = new HashSet<>(Set.of(code.getLeaf()));
        for (var site : Syntax.descendants(code, isIncluded)) {
            var pending = new ArrayDeque<>(List.of(site));
            while (!pending.isEmpty()) {
                var tree = pending.remove();
                found.add(new Reached(tree, site));
                callee(tree)
                        .filter(method -> isIncluded.test(method) && visited.add(method.getLeaf()))
                        .ifPresent(method -> pending.addAll(Syntax.descendants(method, isIncluded)));
            }
        }
        return found;
    }
}
