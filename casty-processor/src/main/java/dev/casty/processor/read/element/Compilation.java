package dev.casty.processor.read.element;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.declaration.GeneratedName;
import dev.casty.processor.model.declaration.GeneratedName.State;
import dev.casty.processor.model.declaration.Visibility;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/**
 * The compiler utilities and the facts about the current round that all readers share.
 *
 * @param names the classes that this compilation generates
 * @param sources the qualified names of the top-level classes that are compiled from source
 */
public record Compilation(Elements elements, Types types, GeneratedNames names, Set<String> sources) {
    public Compilation {
        sources = Set.copyOf(sources);
    }

    /** Whether a declaration is compiled from source, so that a diagnostic can point at it. */
    public boolean isSource(Element element) {
        for (var each = element; each != null; each = each.getEnclosingElement()) {
            if (each instanceof TypeElement type && sources.contains(qualifiedName(type))) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether code in the package of {@code from} can access a field, method or constructor. */
    public boolean isMemberVisible(Element member, Element from) {
        return isVisible(member, Declarations.visibility(member), from);
    }

    /** Returns whether code in the package of {@code from} can access a class and its enclosing classes. */
    public boolean isTypeVisible(TypeElement type, Element from) {
        return isVisible(type, Declarations.effectiveVisibility(type), from);
    }

    private boolean isVisible(Element element, Visibility visibility, Element from) {
        return switch (visibility) {
            case PUBLIC -> true;
            case PRIVATE -> false;
            case PROTECTED, PACKAGE -> elements.getPackageOf(element).equals(elements.getPackageOf(from));
        };
    }

    /** Returns the name of a class to generate for {@code owner}, and whether the name is available. */
    public GeneratedName generatedName(TypeElement owner, GeneratedNames.Role role) {
        var name = GeneratedNames.name(owner, role);
        if (!SourceVersion.isIdentifier(name.simpleName())) {
            return new GeneratedName(name, State.INVALID);
        }
        var existing = elements.getTypeElement(elements.getModuleOf(owner), name.canonicalName());
        // A generated class file from an earlier compilation is about to be replaced, so it is no conflict.
        var isHandwritten =
                existing != null && (isSource(existing) || !Annotations.has(existing, KnownTypes.GENERATED));
        return new GeneratedName(
                name, isHandwritten || !names.isFirst(name, ClassName.get(owner)) ? State.TAKEN : State.FREE);
    }

    /**
     * Returns the class of a resolved type. ECJ marks all of {@code List<CartRef>} as erroneous even if only its
     * argument is unresolved.
     */
    public Optional<TypeElement> classOf(TypeMirror type) {
        return switch (type.getKind()) {
            case DECLARED -> Optional.of((TypeElement) ((DeclaredType) type).asElement());
            case ERROR -> genericClass((DeclaredType) type);
            default -> Optional.empty();
        };
    }

    private Optional<TypeElement> genericClass(DeclaredType type) {
        return type.getTypeArguments().isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(elements.getTypeElement(qualifiedName((TypeElement) type.asElement())));
    }

    /**
     * Returns the first type argument of a supertype, such as {@code String} for {@code CompletableFuture<String>} as a
     * {@code CompletionStage}.
     */
    public Optional<TypeMirror> argument(TypeMirror type, ClassName supertype) {
        return TypeHierarchy.as(this, type, supertype)
                .flatMap(each -> each.getTypeArguments().stream().findFirst());
    }

    public static String qualifiedName(TypeElement type) {
        return type.getQualifiedName().toString();
    }
}
