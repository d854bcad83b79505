package dev.casty.processor.read.element;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.read.source.SourceFiles;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;

/**
 * Tracks the classes that this compilation generates, and resolves references to them. They don't exist yet in the
 * first round, so the compiler sees a name such as {@code CartRef} as an unresolved type.
 */
public final class GeneratedNames {
    private final Map<String, List<Entry>> bySimpleName = new HashMap<>();
    private final Set<ClassName> current = new HashSet<>();
    private final SourceFiles sourceFiles;

    public GeneratedNames(SourceFiles sourceFiles) {
        this.sourceFiles = sourceFiles;
    }

    /** The kinds of generated classes. */
    public enum Role {
        REF,
        CONTEXT,
        DISPATCH,
        /** The sealed interface of the records of an actor's operations. */
        OPERATIONS,
        POOL
    }

    /** A class to generate for {@code owner}. */
    public record Entry(ClassName name, Role role, ClassName owner, Visibility visibility) {}

    /** The result of resolving a name. */
    public sealed interface Resolution {}

    public record Resolved(Entry entry) implements Resolution {}

    public record Ambiguous(List<ClassName> candidates) implements Resolution {}

    /** The name doesn't match any generated class. */
    public record Unknown() implements Resolution {}

    public SourceFiles sourceFiles() {
        return sourceFiles;
    }

    /** Registers the classes generated for an actor, or for the actor that a saga becomes. */
    public void addActor(TypeElement actor) {
        for (var role : List.of(Role.REF, Role.CONTEXT, Role.DISPATCH)) {
            add(actor, role);
        }
    }

    /** Registers the interface that is generated for an actor with operations. */
    public void addOperations(TypeElement actor) {
        add(actor, Role.OPERATIONS);
    }

    /** Registers the class that is generated for an actor with {@code @Pool}. */
    public void addPool(TypeElement actor) {
        add(actor, Role.POOL);
    }

    /** Records that the compiler sees the version of these interfaces that this compilation has generated. */
    public void markCurrent(Collection<ClassName> operations) {
        current.addAll(operations);
    }

    boolean isCurrent(ClassName operations) {
        return current.contains(operations);
    }

    /** Returns whether a class belongs to an interface of operations that this compilation has yet to generate. */
    public boolean isOutdated(ClassName type) {
        return operationsOf(type).isPresent() && !isCurrent(type.topLevelClassName());
    }

    /** Returns the entry of the interface of operations that is or contains a class, if this compilation generates it. */
    public Optional<Entry> operationsOf(ClassName type) {
        return entries(type.topLevelClassName()).stream()
                .filter(each -> each.role() == Role.OPERATIONS)
                .findFirst();
    }

    /** Registers the ref generated for a union. */
    public void addUnion(TypeElement union) {
        add(union, Role.REF);
    }

    private void add(TypeElement owner, Role role) {
        var name = name(owner, role);
        var entry = new Entry(
                name,
                role,
                Sagas.isSaga(owner) ? Sagas.actorName(owner) : ClassName.get(owner),
                Declarations.effectiveVisibility(owner));
        var known = bySimpleName.computeIfAbsent(name.simpleName(), _ -> new ArrayList<>());
        if (known.stream().noneMatch(each -> each.owner().equals(entry.owner()))) {
            known.add(entry);
        }
    }

    /** Returns the name of a generated class, such as {@code Outer_CartRef} for {@code Outer.Cart} without a prefix. */
    public static ClassName name(TypeElement owner, Role role) {
        var suffix = switch (role) {
            case REF -> "Ref";
            case CONTEXT -> "Context";
            case DISPATCH -> "Dispatch";
            case OPERATIONS -> "Op";
            case POOL -> "Pool";
        };
        var name = ClassName.get(owner);
        var prefix = Annotations.find(owner, KnownTypes.PREFIX).flatMap(each -> Annotations.text(each, "value"));
        return ClassName.get(name.packageName(), prefix.orElseGet(() -> String.join("_", name.simpleNames())) + suffix);
    }

    /** Returns whether {@code owner} registered a name first. {@code Outer.Cart} and {@code Outer_Cart} compete. */
    boolean isFirst(ClassName name, ClassName owner) {
        return entries(name).stream()
                .findFirst()
                .map(Entry::owner)
                .orElse(owner)
                .equals(owner);
    }

    /** Resolves a name that the compiler couldn't resolve in the file of {@code user}. */
    public Resolution resolve(String name, String packageOfUser, Element user) {
        var resolution = resolveTopLevel(name, packageOfUser, user);
        return resolution instanceof Unknown ? resolveRecord(name, packageOfUser, user) : resolution;
    }

    /** Resolves the record of an operation, such as {@code CartOp.Add}, without checking that there is such an operation. */
    private Resolution resolveRecord(String name, String packageOfUser, Element user) {
        var qualified = name.contains(".")
                ? name
                : sourceFiles.importsOf(user).stream()
                        .filter(each -> each.endsWith("." + name))
                        .findFirst()
                        .orElse(name);
        int dot = qualified.lastIndexOf('.');
        if (dot > 0
                && resolveTopLevel(qualified.substring(0, dot), packageOfUser, user) instanceof Resolved(var outer)
                && outer.role() == Role.OPERATIONS
                && isOutdated(outer.name())) {
            var record = outer.name().nestedClass(qualified.substring(dot + 1));
            return new Resolved(new Entry(record, outer.role(), outer.owner(), outer.visibility()));
        }
        return new Unknown();
    }

    private Resolution resolveTopLevel(String name, String packageOfUser, Element user) {
        var simpleName = name.substring(name.lastIndexOf('.') + 1);
        var candidates = bySimpleName.getOrDefault(simpleName, List.of());
        if (candidates.isEmpty()) {
            return new Unknown();
        }
        if (!simpleName.equals(name)) {
            return first(candidates, name);
        }
        return simple(candidates, simpleName, packageOfUser, sourceFiles.importsOf(user));
    }

    /** Follows Java's scoping rules. If the imports are unavailable, a single candidate is assumed to be the one. */
    private static Resolution simple(
            List<Entry> candidates, String simpleName, String packageOfUser, List<String> imported) {
        for (var each : imported) {
            if (each.endsWith("." + simpleName)) {
                return first(candidates, each);
            }
        }
        var samePackage = candidates.stream()
                .filter(each -> each.name().packageName().equals(packageOfUser))
                .toList();
        if (!samePackage.isEmpty()) {
            return new Resolved(samePackage.get(0));
        }
        if (candidates.size() == 1) {
            return new Resolved(candidates.get(0));
        }
        var onDemand = candidates.stream()
                .filter(each -> imported.contains(each.name().packageName() + ".*"))
                .toList();
        return onDemand.size() == 1
                ? new Resolved(onDemand.get(0))
                : new Ambiguous(candidates.stream().map(Entry::name).sorted().toList());
    }

    private static Resolution first(List<Entry> candidates, String qualifiedName) {
        for (var each : candidates) {
            if (each.name().canonicalName().equals(qualifiedName)) {
                return new Resolved(each);
            }
        }
        return new Unknown();
    }

    /** Returns whether a name belongs to a generated actor or union ref. */
    public boolean isRef(ClassName name) {
        return entries(name).stream().anyMatch(each -> each.role() == Role.REF);
    }

    /** Returns the generated classes with this simple name. */
    public List<Entry> named(String simpleName) {
        return List.copyOf(bySimpleName.getOrDefault(simpleName, List.of()));
    }

    /** Returns the generated classes with this name. */
    public List<Entry> entries(ClassName name) {
        return bySimpleName.getOrDefault(name.simpleName(), List.of()).stream()
                .filter(each -> each.name().equals(name))
                .toList();
    }
}
