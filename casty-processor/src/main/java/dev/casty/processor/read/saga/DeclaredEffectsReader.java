package dev.casty.processor.read.saga;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.TypeHierarchy;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.WildcardType;
import javax.lang.model.util.ElementFilter;

/** Determines how a step can take effect from declared types alone, so that moving its code changes nothing. */
public record DeclaredEffectsReader(Compilation compilation, TypeElement saga) {
    private static final List<ClassName> ACTOR_HANDLES = List.of(
            KnownTypes.ACTOR_REF,
            KnownTypes.ACTOR_CONTEXT,
            KnownTypes.UNION_REF,
            KnownTypes.RECIPIENT,
            ClassName.get("dev.casty", "ActorSystem"));

    /** Every step may have an external effect. It reaches actors too if a parameter or a field leads to them. */
    public boolean reachesActors(ExecutableElement step) {
        var seen = new HashSet<TypeElement>();
        return leadsToActors(saga, seen)
                || Stream.concat(step.getParameters().stream(), injected())
                        .anyMatch(each -> leadsToActors(each.asType(), seen))
                || abstractServices(step).flatMap(this::implementations).anyMatch(each -> leadsToActors(each, seen));
    }

    private Stream<VariableElement> injected() {
        return ElementFilter.constructorsIn(saga.getEnclosedElements()).stream()
                .flatMap(each -> EffectsReader.provided(each).stream());
    }

    /** Returns whether a step has a service whose implementation, or that of one of its fields, is chosen at run time. */
    public boolean hasAbstractService(ExecutableElement step) {
        return abstractServices(step).findAny().isPresent();
    }

    private Stream<TypeElement> abstractServices(ExecutableElement step) {
        var seen = new HashSet<TypeElement>();
        return Stream.concat(EffectsReader.provided(step).stream(), injected())
                .flatMap(each -> abstractTypes(each.asType(), seen));
    }

    private Stream<TypeElement> abstractTypes(TypeMirror type, Set<TypeElement> seen) {
        var element = compilation.classOf(type).filter(seen::add).orElse(null);
        if (element == null) {
            return Stream.empty();
        } else if (isOfJdk(element) && !Annotations.has(element, ClassName.get(FunctionalInterface.class))) {
            return ((DeclaredType) type).getTypeArguments().stream().flatMap(each -> abstractTypes(each, seen));
        } else if (element.getModifiers().contains(Modifier.ABSTRACT)
                || element.getKind().isInterface()) {
            return Stream.of(element);
        }
        return ElementFilter.fieldsIn(element.getEnclosedElements()).stream()
                .filter(each -> !each.getModifiers().contains(Modifier.STATIC))
                .flatMap(each -> abstractTypes(each.asType(), seen));
    }

    /** A compiler can't list all subtypes, so this looks beside the type. The runtime reports what any other may have done. */
    private Stream<TypeElement> implementations(TypeElement service) {
        return isOfJdk(service)
                ? Stream.empty()
                : Declarations.classesIn(compilation.elements().getPackageOf(service))
                        .filter(each -> TypeHierarchy.of(each).contains(ClassName.get(service)));
    }

    private static boolean isOfJdk(TypeElement type) {
        return Compilation.qualifiedName(type).startsWith("java.");
    }

    /** Returns whether a step has a {@code @Provided} parameter that is neither a clock nor a plain value. */
    public boolean takesService(ExecutableElement step) {
        return EffectsReader.provided(step).stream()
                .map(Element::asType)
                .anyMatch(each ->
                        !InertCode.isValue(each) || compilation.isClass(each, DeclaredEffectsReader::hasOperations));
    }

    /** A record or an enum can be a client although it holds only values, such as a URL. */
    private static boolean hasOperations(TypeElement type) {
        var accessors = type.getRecordComponents().stream()
                .map(each -> each.getSimpleName().toString())
                .toList();
        return !InertCode.isLibraryValue(type)
                && ElementFilter.methodsIn(type.getEnclosedElements()).stream()
                        .filter(each -> !each.getModifiers().contains(Modifier.STATIC))
                        .map(each -> each.getSimpleName().toString())
                        .anyMatch(each -> !accessors.contains(each) && !each.matches("equals|hashCode|toString"));
    }

    private static boolean isHandle(TypeElement type) {
        return ACTOR_HANDLES.stream().anyMatch(TypeHierarchy.of(type)::contains);
    }

    /** An unresolved class counts, because refs and contexts are yet to be generated. */
    private boolean leadsToActors(TypeMirror type, Set<TypeElement> seen) {
        return switch (type.getKind()) {
            case ARRAY -> leadsToActors(((ArrayType) type).getComponentType(), seen);
            case WILDCARD ->
                Stream.ofNullable(((WildcardType) type).getExtendsBound()).anyMatch(each -> leadsToActors(each, seen));
            case DECLARED, ERROR ->
                compilation.classOf(type).map(each -> leadsToActors(each, seen)).orElse(true)
                        || ((DeclaredType) type)
                                .getTypeArguments().stream().anyMatch(each -> leadsToActors(each, seen));
            default -> false;
        };
    }

    private boolean leadsToActors(TypeElement type, Set<TypeElement> seen) {
        if (!seen.add(type) || isOfJdk(type)) {
            return false;
        }
        var fields = ElementFilter.fieldsIn(type.getEnclosedElements());
        return isHandle(type)
                || fields.stream().anyMatch(each -> leadsToActors(each.asType(), seen))
                || leadsToActors(type.getSuperclass(), seen)
                || type.getPermittedSubclasses().stream().anyMatch(each -> leadsToActors(each, seen));
    }
}
