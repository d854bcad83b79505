package dev.casty.processor.read.element;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.read.metadata.ClassMetadata.Kind;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/**
 * A class and all its supertypes, with superclasses before interfaces. The traversal is implemented here because it
 * must also terminate on erroneous code with missing or cyclic supertypes.
 */
public final class TypeHierarchy {
    private final Map<ClassName, TypeElement> classes = new LinkedHashMap<>();
    private boolean resolved = true;

    private TypeHierarchy() {}

    public static TypeHierarchy of(TypeElement type) {
        var hierarchy = new TypeHierarchy();
        var interfaces = new LinkedHashSet<TypeElement>();
        for (Optional<TypeElement> each = Optional.of(type);
                each.isPresent() && hierarchy.add(each.get());
                each = hierarchy.element(each.get().getSuperclass())) {
            hierarchy.collectInterfaces(each.get(), interfaces);
        }
        interfaces.forEach(hierarchy::add);
        return hierarchy;
    }

    private boolean add(TypeElement type) {
        return classes.putIfAbsent(ClassName.get(type), type) == null;
    }

    private void collectInterfaces(TypeElement type, Set<TypeElement> found) {
        for (var each : type.getInterfaces()) {
            element(each).filter(found::add).ifPresent(added -> collectInterfaces(added, found));
        }
    }

    private Optional<TypeElement> element(TypeMirror type) {
        if (type.getKind() == TypeKind.ERROR) {
            resolved = false;
        }
        return type.getKind() == TypeKind.DECLARED
                ? Optional.of((TypeElement) ((DeclaredType) type).asElement())
                : Optional.empty();
    }

    /** Returns the class, its superclasses from nearest to farthest, and then its interfaces. */
    public Collection<TypeElement> classes() {
        return classes.values();
    }

    /** Returns the non-static fields of the class and its superclasses. */
    public Stream<VariableElement> instanceFields() {
        return classes().stream().flatMap(Declarations::instanceFields);
    }

    public int size() {
        return classes.size();
    }

    /** Returns whether {@code type} is the class or one of its supertypes. */
    public boolean contains(ClassName type) {
        return classes.containsKey(type);
    }

    /** Returns whether the compiler resolved all supertypes. */
    public boolean isResolved() {
        return resolved;
    }

    /** Views a type as a supertype: {@code ArrayList<String>} as {@code Iterable} is {@code Iterable<String>}. */
    static Optional<DeclaredType> as(Compilation compilation, TypeMirror type, ClassName supertype) {
        var element = compilation.classOf(type);
        if (element.isEmpty() || !of(element.get()).contains(supertype)) {
            return Optional.empty();
        }
        if (ClassName.get(element.get()).equals(supertype)) {
            return Optional.of((DeclaredType) type);
        }
        return compilation.types().directSupertypes(type).stream()
                .flatMap(each -> as(compilation, each, supertype).stream())
                .findFirst();
    }

    public static boolean isSealed(TypeElement type) {
        return type.getModifiers().contains(Modifier.SEALED)
                || KotlinClass.of(type).filter(each -> each.is(Kind.SEALED)).isPresent();
    }
}
