package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.Hook;
import dev.casty.processor.model.Origin;
import dev.casty.processor.model.Stray;
import dev.casty.processor.model.Stray.HookOfBehavior;
import dev.casty.processor.model.Stray.LostAnnotation;
import dev.casty.processor.model.Stray.LostBehavior;
import dev.casty.processor.model.Stray.LostMethod;
import dev.casty.processor.model.Stray.LostProvision;
import dev.casty.processor.model.Stray.LostQuery;
import dev.casty.processor.model.Stray.MisplacedRetry;
import dev.casty.processor.model.Stray.NoCodec;
import dev.casty.processor.model.Stray.UnsavedState;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

/**
 * Finds annotations and behaviors in places where no other reader looks, such as handlers outside an actor. Methods of
 * a non-final class are not reported, because an actor elsewhere may inherit them.
 */
public final class StrayReader {
    private static final List<ClassName> HOOKS = Arrays.stream(Hook.Kind.values())
            .map(kind -> Names.annotation(kind.annotation()))
            .toList();

    private static final List<ClassName> STATE_METHODS = List.of(Names.SAVE_STATE, Names.LOAD_STATE);

    /** The annotations that take effect only in an actor, not in its behaviors. */
    private static final List<ClassName> OF_ACTORS =
            Stream.of(HOOKS, STATE_METHODS).flatMap(List::stream).toList();

    private static final List<ClassName> ADDITIONS = List.of(Names.DURABLE, Names.SUPERVISED, Names.QUERYABLE);

    private StrayReader() {}

    /** Searches these elements and their nested classes, in source order. */
    public static List<Stray> read(Collection<? extends Element> roots) {
        var all = List.copyOf(roots);
        return Stream.concat(
                        ElementFilter.packagesIn(all).stream().flatMap(StrayReader::codecs),
                        ElementFilter.typesIn(all).stream().flatMap(StrayReader::strays))
                .toList();
    }

    /** Returns the misplaced annotations among the parameters with {@code @Provided}. */
    public static List<Stray> readProvided(Collection<? extends Element> parameters) {
        return parameters.stream().flatMap(StrayReader::provided).toList();
    }

    /** Returns the misplaced annotations among the methods with {@code @Retry}. */
    public static List<Stray> readRetries(Elements elements, Collection<? extends Element> methods) {
        return methods.stream().flatMap(each -> retry(elements, each)).toList();
    }

    private static Stream<Stray> retry(Elements elements, Element method) {
        if (method.getKind() != ElementKind.METHOD
                || !(method.getEnclosingElement() instanceof TypeElement holder)
                || mayBeHandler(elements, holder, method)) {
            return Stream.empty();
        }
        return Annotations.find(method, Names.RETRY).stream()
                .map(each -> new MisplacedRetry(
                        method.getSimpleName().toString(), Declarations.read(holder), Origin.of(method, each)));
    }

    /** An unresolved annotation may be a misspelled {@code @On}, and an unresolved supertype may have a handler. */
    private static boolean mayBeHandler(Elements elements, TypeElement holder, Element method) {
        if (Annotations.has(method, Names.ON) || Annotations.anyUnknown(method)) {
            return true;
        }
        var lineage = Lineage.of(holder);
        return !lineage.isResolved()
                || Members.of(elements, holder, lineage).stream()
                        .anyMatch(each -> each.method().equals(method)
                                && each.annotations().contains(Names.ON));
    }

    private static Stream<Stray> provided(Element parameter) {
        if (!(parameter.getEnclosingElement() instanceof ExecutableElement method
                && method.getEnclosingElement() instanceof TypeElement holder)) {
            return Stream.empty();
        }
        boolean isActor = Annotations.has(holder, Names.ACTOR);
        boolean isConstructor = method.getKind() == ElementKind.CONSTRUCTOR;
        // Other rules report the unsupported parameters of handlers and hooks.
        boolean isCalled = annotated(method, Stream.concat(Stream.of(Names.ON), OF_ACTORS.stream()))
                .findAny()
                .isPresent();
        return (isActor && isConstructor) || isCalled || Annotations.anyUnknown(holder)
                ? Stream.empty()
                : Stream.of(new LostProvision(
                        parameter.getSimpleName().toString(),
                        isConstructor ? "" : method.getSimpleName().toString(),
                        Declarations.read(holder),
                        isActor,
                        NestedBehaviors.isBehavior(holder),
                        Origin.of(parameter)));
    }

    private static Stream<Stray> strays(TypeElement type) {
        var nested = Stream.concat(
                users(type).flatMap(StrayReader::codecs),
                ElementFilter.typesIn(type.getEnclosedElements()).stream().flatMap(StrayReader::strays));
        if (Annotations.anyUnknown(type)) {
            return nested;
        }
        return Annotations.has(type, Names.ACTOR)
                ? Stream.of(unsaved(type), queries(type, Stream.of(type)), nested)
                        .flatMap(each -> each)
                : Stream.of(annotations(type), methods(type), queries(type, Stream.empty()), behavior(type), nested)
                        .flatMap(each -> each);
    }

    /** Checks only declared methods, because inherited ones may be meant for another, durable subclass. */
    private static Stream<Stray> unsaved(TypeElement actor) {
        return Annotations.has(actor, Names.DURABLE)
                ? Stream.empty()
                : ElementFilter.methodsIn(actor.getEnclosedElements()).stream()
                        .flatMap(method -> annotated(method, STATE_METHODS.stream())
                                .map(name -> new UnsavedState(
                                        name.simpleName(),
                                        method.getSimpleName().toString(),
                                        Declarations.read(actor),
                                        Origin.of(method))));
    }

    /** Checks the class and its declared fields. An actor may inherit the fields of a non-final class. */
    private static Stream<Stray> queries(TypeElement type, Stream<TypeElement> itself) {
        boolean isActor = Annotations.has(type, Names.ACTOR);
        if (isActor
                ? Annotations.has(type, Names.DURABLE)
                : !type.getModifiers().contains(Modifier.FINAL)) {
            return Stream.empty();
        }
        return Stream.concat(itself, ElementFilter.fieldsIn(type.getEnclosedElements()).stream())
                .flatMap(each -> Annotations.find(each, Names.QUERYABLE).stream()
                        .map(annotation -> new LostQuery(
                                each.getSimpleName().toString(),
                                Declarations.read(type),
                                isActor,
                                Origin.of(each, annotation))));
    }

    /** Returns the elements that may have {@code @EncodedBy}: the class, and its fields or components. */
    private static Stream<Element> users(TypeElement type) {
        return Stream.concat(
                Stream.of(type),
                type.getKind() == ElementKind.RECORD
                        ? type.getRecordComponents().stream()
                        : ElementFilter.fieldsIn(type.getEnclosedElements()).stream());
    }

    private static Stream<Stray> codecs(Element user) {
        return Annotations.find(user, Names.ENCODED_BY).stream()
                .flatMap(annotation -> Annotations.values(annotation, "value").stream()
                        .filter(each -> each.getValue() instanceof DeclaredType type
                                && type.getKind() == TypeKind.DECLARED
                                && !Lineage.of((TypeElement) type.asElement()).contains(Names.CODEC))
                        .map(each -> new NoCodec(each.getValue().toString(), Origin.of(user, annotation, each))));
    }

    private static Stream<Stray> annotations(TypeElement type) {
        return ADDITIONS.stream()
                .flatMap(name -> Annotations.find(type, name).stream()
                        .map(each ->
                                new LostAnnotation(name.simpleName(), Declarations.read(type), Origin.of(type, each))));
    }

    private static Stream<Stray> methods(TypeElement type) {
        if (!type.getModifiers().contains(Modifier.FINAL) || !Lineage.of(type).isResolved()) {
            return Stream.empty();
        }
        boolean behavior = NestedBehaviors.isBehavior(type);
        return ElementFilter.methodsIn(type.getEnclosedElements()).stream()
                .flatMap(method -> behavior ? hooks(type, method) : lost(type, method));
    }

    private static Stream<Stray> hooks(TypeElement type, ExecutableElement method) {
        return annotated(method, OF_ACTORS.stream())
                .map(name -> new HookOfBehavior(
                        name.simpleName(),
                        method.getSimpleName().toString(),
                        Declarations.read(type),
                        Origin.of(method)));
    }

    private static Stream<Stray> lost(TypeElement type, ExecutableElement method) {
        return annotated(method, Stream.concat(Stream.of(Names.ON), OF_ACTORS.stream()))
                .map(name -> new LostMethod(
                        name.simpleName(),
                        method.getSimpleName().toString(),
                        Declarations.read(type),
                        isInActor(type),
                        Origin.of(method)));
    }

    private static Stream<ClassName> annotated(ExecutableElement method, Stream<ClassName> annotations) {
        return annotations.filter(each -> Annotations.has(method, each));
    }

    private static Stream<Stray> behavior(TypeElement type) {
        return NestedBehaviors.isBehavior(type) && !isInActor(type)
                ? Stream.of(new LostBehavior(Declarations.read(type), Origin.of(type)))
                : Stream.empty();
    }

    private static boolean isInActor(TypeElement type) {
        return type.getEnclosingElement() instanceof TypeElement around
                && (Annotations.has(around, Names.ACTOR) || isInActor(around));
    }
}
