package dev.casty.processor.read.element;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.declaration.GeneratedName;
import dev.casty.processor.model.declaration.GeneratedName.State;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.read.source.InputLog;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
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
        return Declarations.withEnclosing(element)
                .anyMatch(each -> each instanceof TypeElement type && sources.contains(qualifiedName(type)));
    }

    /** Records that the generated code depends on a declaration, and on the supertypes of its class. */
    public void recordInput(Element element) {
        var inputs = names.sourceFiles().inputs();
        inputs.add(element, InputLog.Extent.WHOLE);
        if (element instanceof TypeElement type && !qualifiedName(type).startsWith("java.")) {
            TypeHierarchy.of(type).classes().forEach(each -> inputs.add(each, InputLog.Extent.WHOLE));
            Operations.actorOf(type).ifPresent(each -> inputs.add(each, InputLog.Extent.WHOLE));
        }
    }

    /** Returns whether a class is left from an earlier compilation, and this one is about to replace it. */
    public boolean isOutdated(TypeElement type) {
        return isGenerated(Declarations.topLevel(type)) && names.isOutdated(ClassName.get(type));
    }

    /** Returns whether Casty has generated a class. */
    public static boolean isGenerated(TypeElement type) {
        return Annotations.has(type, KnownTypes.GENERATED);
    }

    /** Returns whether the Java source of the class can be read. The stub of a Kotlin class doesn't count. */
    public boolean hasJavaSource(TypeElement type) {
        return !KotlinClass.isKotlin(type) && !names.sourceFiles().textOf(type).isEmpty();
    }

    /** Returns whether code in the package of {@code from} can access a field, method or constructor. */
    public boolean isMemberVisible(Element member, Element from) {
        return isVisible(member, Declarations.visibility(member), from)
                && !(from instanceof TypeElement subclass && isCutOff(member, subclass));
    }

    /** A package-private member is not inherited through a class in another package (JLS 8.2). */
    private boolean isCutOff(Element member, TypeElement subclass) {
        if (Declarations.visibility(member) != Visibility.PACKAGE) {
            return false;
        }
        boolean hasLeftPackage = false;
        for (var each : TypeHierarchy.of(subclass).classes()) {
            if (each.equals(member.getEnclosingElement())) {
                return hasLeftPackage && member.getKind() != ElementKind.CONSTRUCTOR;
            }
            hasLeftPackage |= !elements.getPackageOf(each).equals(elements.getPackageOf(member));
        }
        return false;
    }

    /** Returns whether code in the package of {@code from} can access a class and its enclosing classes. */
    public boolean isTypeVisible(TypeElement type, Element from) {
        return isVisible(type, Declarations.effectiveVisibility(type), from) && !isInCompactFile(type);
    }

    /** Returns whether generated code in the package of {@code from} can name a class without a warning. */
    public boolean canReferTo(TypeElement type, Element from) {
        return isTypeVisible(type, from) && !isAuxiliary(type);
    }

    /** Returns whether a class is declared in a file with another name. Using it elsewhere causes a lint warning. */
    public boolean isAuxiliary(TypeElement type) {
        var topLevel = Declarations.topLevel(type);
        return !topLevel.getModifiers().contains(Modifier.PUBLIC)
                && names.sourceFiles()
                        .locationOf(topLevel)
                        .filter(file -> !file.toString().endsWith("/" + topLevel.getSimpleName() + ".java"))
                        .isPresent();
    }

    /** Returns a class's effective visibility, or private if code in the package of {@code from} can't access it. */
    public Visibility visibility(TypeElement type, Element from) {
        return isTypeVisible(type, from) ? Declarations.effectiveVisibility(type) : Visibility.PRIVATE;
    }

    /** The implicit class of a compact source file has no name by which other files could refer to it (JLS 8.1.8). */
    private boolean isInCompactFile(TypeElement type) {
        if (type.getEnclosingElement() instanceof TypeElement enclosing) {
            return isInCompactFile(enclosing);
        }
        return elements.getPackageOf(type).isUnnamed()
                && isSource(type)
                && elements.getTypeElement(type.getQualifiedName()) == null;
    }

    /** Returns whether the application has {@code casty-cluster}, so that its actors may run on several nodes. */
    public boolean isClustered() {
        return elements.getTypeElement("dev.casty.cluster.ClusterScope") != null;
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
        boolean isTaken = isHandwritten(name, owner) && !names.isCurrent(name);
        return new GeneratedName(
                name, isTaken || !names.isFirst(name, ClassName.get(owner)) ? State.TAKEN : State.FREE);
    }

    /** Returns whether the module of {@code user} already has a class with this name. */
    public boolean isHandwritten(ClassName name, Element user) {
        var existing = elements.getTypeElement(elements.getModuleOf(user), name.canonicalName());
        // A generated class from an earlier compilation is about to be replaced, so it is no conflict. Eclipse's
        // builder compiles it from source, but only a user's copy is outside the folder for generated sources.
        return existing != null && (!isGenerated(existing) || (isSource(existing) && !isInSourceOutput(existing)));
    }

    private boolean isInSourceOutput(TypeElement type) {
        return names.sourceFiles().locator().isInSourceOutput(type);
    }

    public Optional<TypeElement> find(String canonicalName) {
        return Optional.ofNullable(elements.getTypeElement(canonicalName));
    }

    /** Returns the class of a class literal in an annotation. */
    public Optional<TypeElement> classIn(AnnotationValue value) {
        return value.getValue() instanceof TypeMirror type ? classOf(type) : Optional.empty();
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

    /** Returns whether the type is a class that meets the condition. */
    public boolean isClass(TypeMirror type, Predicate<TypeElement> condition) {
        return classOf(type).filter(condition).isPresent();
    }

    private Optional<TypeElement> genericClass(DeclaredType type) {
        return type.getTypeArguments().isEmpty()
                ? Optional.empty()
                : find(qualifiedName((TypeElement) type.asElement()));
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
