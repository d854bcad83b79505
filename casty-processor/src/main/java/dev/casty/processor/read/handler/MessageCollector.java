package dev.casty.processor.read.handler;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.WildcardTypeName;
import dev.casty.processor.model.SealedSupertype;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.read.element.SealedTypes;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.type.TypeReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

/** Collects the message classes of an actor from its {@code @Actor} annotation or its handlers. */
public final class MessageCollector {
    private final TypeReader types;
    private final Map<ClassName, Entry> entries = new LinkedHashMap<>();

    public MessageCollector(TypeReader types) {
        this.types = types;
    }

    /**
     * A message class.
     *
     * @param mirror its type as a handler takes it, or else as it is declared
     * @param type the same type for {@code send}, with wildcards for unspecified arguments
     * @param origin the annotation value or handler parameter that introduced it
     */
    public record Entry(TypeElement element, TypeMirror mirror, TypeName type, TypeHierarchy hierarchy, Origin origin) {
        ClassName name() {
            return ClassName.get(element);
        }

        boolean isSupertypeOf(Entry other) {
            return other != this && other.hierarchy().contains(name());
        }
    }

    /** Adds a class, expanding a sealed type to its subtypes. */
    public void add(TypeElement type, Origin origin) {
        var expansion = SealedTypes.expand(type);
        types.markUnresolvedUnless(expansion.isResolved());
        for (var leaf : expansion.leaves()) {
            entries.computeIfAbsent(ClassName.get(leaf), _ -> entry(leaf, leaf.asType(), wildcards(leaf), origin));
        }
    }

    private Entry entry(TypeElement element, TypeMirror mirror, TypeName type, Origin origin) {
        types.recordUse(element);
        var hierarchy = TypeHierarchy.of(element);
        types.markUnresolvedUnless(hierarchy.isResolved());
        return new Entry(element, mirror, type, hierarchy, origin);
    }

    /** Takes a message's type arguments from the first handler for exactly that class. */
    public void refine(HandlerReader.MessageParameter parameter) {
        entries.computeIfPresent(
                parameter.name(),
                (name, entry) -> entry.type().equals(wildcards(entry.element()))
                        ? entry(parameter.element(), parameter.mirror(), parameter.type(), entry.origin())
                        : entry);
    }

    static TypeName wildcards(TypeElement type) {
        var name = ClassName.get(type);
        return type.getTypeParameters().isEmpty()
                ? name
                : ParameterizedTypeName.get(
                        name,
                        type.getTypeParameters().stream()
                                .map(_ -> WildcardTypeName.subtypeOf(Object.class))
                                .toArray(TypeName[]::new));
    }

    /** Returns the messages with subclasses before superclasses, and otherwise in insertion order. */
    public List<Entry> ordered() {
        var ordered = new ArrayList<Entry>();
        for (var each : entries.values()) {
            ordered.add(insertionIndex(each, ordered), each);
        }
        return ordered;
    }

    /** Subtypes of the new entry are also subtypes of its supertypes, so they already precede this position. */
    private static int insertionIndex(Entry added, List<Entry> ordered) {
        for (int i = 0; i < ordered.size(); i++) {
            if (ordered.get(i).isSupertypeOf(added)) {
                return i;
            }
        }
        return ordered.size();
    }

    /** Returns the sealed supertypes whose instances are all messages, sorted by name. */
    public List<SealedSupertype> supertypes() {
        var candidates = new TreeMap<ClassName, TypeElement>();
        for (var message : entries.values()) {
            for (var each : message.hierarchy().classes()) {
                if (TypeHierarchy.isSealed(each) && !entries.containsKey(ClassName.get(each))) {
                    candidates.put(ClassName.get(each), each);
                }
            }
        }
        return candidates.values().stream()
                .filter(this::isCovered)
                .map(this::supertype)
                .filter(each -> each.visibility() != Visibility.PRIVATE)
                .toList();
    }

    private SealedSupertype supertype(TypeElement element) {
        types.recordUse(element);
        var name = ClassName.get(element);
        return new SealedSupertype(name, wildcards(element), types.visibility(element), subtypesOf(name));
    }

    /** Returns the visibility of a message's class, or private if generated code can't access a type argument. */
    Visibility visibility(Entry message) {
        return types.read(message.mirror(), message.element()).visibility() == Visibility.PRIVATE
                ? Visibility.PRIVATE
                : types.visibility(message.element());
    }

    private boolean isCovered(TypeElement type) {
        var expansion = SealedTypes.expand(type);
        return expansion.isResolved()
                && expansion.leaves().stream().allMatch(each -> entries.containsKey(ClassName.get(each)));
    }

    /** Returns the messages that are assignable to a type. */
    private List<ClassName> subtypesOf(ClassName type) {
        return entries.values().stream()
                .filter(each -> each.hierarchy().contains(type))
                .map(Entry::name)
                .toList();
    }
}
