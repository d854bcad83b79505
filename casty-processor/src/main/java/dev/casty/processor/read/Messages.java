package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.WildcardTypeName;
import dev.casty.processor.model.Origin;
import dev.casty.processor.model.Supertype;
import dev.casty.processor.model.Visibility;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

/** Collects the message classes of an actor from its {@code @Actor} annotation or its handlers. */
final class Messages {
    private final TypeReader types;
    private final Map<ClassName, Entry> entries = new LinkedHashMap<>();

    Messages(TypeReader types) {
        this.types = types;
    }

    /**
     * A message class.
     *
     * @param mirror its type as a handler takes it, or else as it is declared
     * @param type the same type for {@code send}, with wildcards for unspecified arguments
     * @param origin the annotation value or handler parameter that introduced it
     */
    record Entry(TypeElement element, TypeMirror mirror, TypeName type, Lineage lineage, Origin origin) {
        ClassName name() {
            return ClassName.get(element);
        }

        boolean isAbove(Entry other) {
            return other != this && other.lineage().contains(name());
        }
    }

    /** Adds a class, expanding a sealed type to its subtypes. */
    void add(TypeElement type, Origin origin) {
        var expansion = Sealed.expand(type);
        if (!expansion.isResolved()) {
            types.unresolved();
        }
        for (var leaf : expansion.leaves()) {
            entries.computeIfAbsent(ClassName.get(leaf), any -> entry(leaf, leaf.asType(), wildcards(leaf), origin));
        }
    }

    private Entry entry(TypeElement element, TypeMirror mirror, TypeName type, Origin origin) {
        types.uses(element);
        var lineage = Lineage.of(element);
        if (!lineage.isResolved()) {
            types.unresolved();
        }
        return new Entry(element, mirror, type, lineage, origin);
    }

    /** Takes a message's type arguments from the first handler for exactly that class. */
    void refine(Handlers.Subject subject) {
        entries.computeIfPresent(
                subject.name(),
                (name, entry) -> entry.type().equals(wildcards(entry.element()))
                        ? entry(subject.element(), subject.mirror(), subject.type(), entry.origin())
                        : entry);
    }

    static TypeName wildcards(TypeElement type) {
        var name = ClassName.get(type);
        return type.getTypeParameters().isEmpty()
                ? name
                : ParameterizedTypeName.get(
                        name,
                        type.getTypeParameters().stream()
                                .map(any -> WildcardTypeName.subtypeOf(Object.class))
                                .toArray(TypeName[]::new));
    }

    /** Returns the messages with subclasses before superclasses, and otherwise in insertion order. */
    List<Entry> ordered() {
        var ordered = new ArrayList<Entry>();
        for (var each : entries.values()) {
            ordered.add(placeBeforeAllAbove(each, ordered), each);
        }
        return ordered;
    }

    /** Subtypes of the new entry are also subtypes of its supertypes, so they already precede this position. */
    private static int placeBeforeAllAbove(Entry added, List<Entry> ordered) {
        for (int i = 0; i < ordered.size(); i++) {
            if (ordered.get(i).isAbove(added)) {
                return i;
            }
        }
        return ordered.size();
    }

    /** Returns the sealed supertypes whose instances are all messages, sorted by name. */
    List<Supertype> supertypes() {
        var candidates = new TreeMap<ClassName, TypeElement>();
        for (var message : entries.values()) {
            for (var each : message.lineage().classes()) {
                if (Lineage.isSealed(each) && !entries.containsKey(ClassName.get(each))) {
                    candidates.put(ClassName.get(each), each);
                }
            }
        }
        return candidates.values().stream()
                .filter(this::isCovered)
                .map(this::supertype)
                .filter(each -> each.reach() != Visibility.PRIVATE)
                .toList();
    }

    private Supertype supertype(TypeElement element) {
        types.uses(element);
        return new Supertype(ClassName.get(element), wildcards(element), Declarations.reach(element));
    }

    private boolean isCovered(TypeElement type) {
        var expansion = Sealed.expand(type);
        return expansion.isResolved()
                && expansion.leaves().stream().allMatch(each -> entries.containsKey(ClassName.get(each)));
    }

    /** Returns the messages that are assignable to a type. */
    List<ClassName> below(ClassName type) {
        var names = new ArrayList<ClassName>();
        for (var each : entries.values()) {
            if (each.lineage().contains(type)) {
                names.add(each.name());
            }
        }
        return names;
    }
}
