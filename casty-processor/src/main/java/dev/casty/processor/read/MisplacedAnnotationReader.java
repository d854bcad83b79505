package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.Hook;
import dev.casty.processor.model.MisplacedAnnotation;
import dev.casty.processor.model.MisplacedAnnotation.AnnotationWithoutActor;
import dev.casty.processor.model.MisplacedAnnotation.BehaviorOutsideActor;
import dev.casty.processor.model.MisplacedAnnotation.MisplacedProvided;
import dev.casty.processor.model.MisplacedAnnotation.MisplacedQueryable;
import dev.casty.processor.model.MisplacedAnnotation.MisplacedRetry;
import dev.casty.processor.model.MisplacedAnnotation.MisplacedSchedule;
import dev.casty.processor.model.MisplacedAnnotation.NotACodec;
import dev.casty.processor.model.MisplacedAnnotation.Place;
import dev.casty.processor.model.MisplacedAnnotation.UncalledMethod;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.Members;
import dev.casty.processor.read.element.NestedBehaviors;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.handler.ScheduleReader;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.annotation.processing.RoundEnvironment;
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
public final class MisplacedAnnotationReader {
    private static final List<ClassName> HOOKS = Arrays.stream(Hook.Kind.values())
            .map(kind -> KnownTypes.annotation(kind.annotation()))
            .toList();

    private static final List<ClassName> STATE_METHODS = List.of(KnownTypes.SAVE_STATE, KnownTypes.LOAD_STATE);

    /** The annotations that take effect only in an actor, not in its behaviors. */
    private static final List<ClassName> ACTOR_ONLY = Stream.of(
                    HOOKS, STATE_METHODS, List.of(KnownTypes.ON_RESULT, ViewReader.VIEW))
            .flatMap(List::stream)
            .toList();

    /** The annotations of handlers, hooks and the other instance methods that generated code calls. */
    private static final List<ClassName> CALLED =
            Stream.concat(Stream.of(KnownTypes.ON), ACTOR_ONLY.stream()).toList();

    private static final List<ClassName> REQUIRE_ACTOR = List.of(
            KnownTypes.DURABLE,
            KnownTypes.SUPERVISED,
            KnownTypes.REQUEST_RETENTION,
            KnownTypes.QUERYABLE,
            KeyReader.KEYED,
            EventReader.EMITS,
            EventReader.EVENT_LOG,
            FollowerReader.IGNORES,
            HostingReader.POOL,
            HostingReader.SUBSCRIBES);

    private MisplacedAnnotationReader() {}

    /**
     * Returns the misplaced annotations of a round, including those in nested classes.
     *
     * @param present the annotations that occur in the round; the costly search is skipped for all others
     */
    public static List<MisplacedAnnotation> read(
            Elements elements, Set<? extends TypeElement> present, RoundEnvironment round) {
        Function<ClassName, Stream<Element>> annotated = name -> present.stream()
                .filter(each -> each.getQualifiedName().contentEquals(name.canonicalName()))
                .flatMap(each -> round.getElementsAnnotatedWith(each).stream());
        var roots = round.getRootElements();
        return Stream.of(
                        ElementFilter.packagesIn(roots).stream().flatMap(MisplacedAnnotationReader::codecs),
                        ElementFilter.typesIn(roots).stream().flatMap(MisplacedAnnotationReader::misplacedIn),
                        annotated.apply(KnownTypes.PROVIDED).flatMap(MisplacedAnnotationReader::provided),
                        annotated.apply(KnownTypes.RETRY).flatMap(each -> retry(elements, each)),
                        annotated.apply(ScheduleReader.SCHEDULE).flatMap(each -> schedule(elements, each)),
                        annotated.apply(MigrationReader.MIGRATE).flatMap(MigrationReader::misplaced),
                        annotated.apply(MigrationReader.REVERT).flatMap(MigrationReader::misplaced),
                        annotated.apply(KnownTypes.STATE_VERSION).flatMap(MigrationReader::misplacedVersion),
                        UnstoredAnnotationReader.read(annotated),
                        StrayAnnotationReader.read(present, round).stream())
                .<MisplacedAnnotation>flatMap(each -> each)
                .toList();
    }

    private static Stream<MisplacedAnnotation> retry(Elements elements, Element method) {
        if (method.getKind() != ElementKind.METHOD
                || !(method.getEnclosingElement() instanceof TypeElement holder)
                || Sagas.isSaga(holder)
                || mayBeHandler(elements, holder, method)) {
            return Stream.empty();
        }
        return Annotations.find(method, KnownTypes.RETRY).stream()
                .map(each -> new MisplacedRetry(
                        method.getSimpleName().toString(), Declarations.read(holder), Origin.of(method, each)));
    }

    private static Stream<MisplacedAnnotation> schedule(Elements elements, Element method) {
        return method.getEnclosingElement() instanceof TypeElement holder
                        && (ProjectionReader.isProjection(holder) || !mayBeHandler(elements, holder, method))
                ? Stream.of(new MisplacedSchedule(
                        method.getSimpleName().toString(), Declarations.read(holder), Origin.of(method)))
                : Stream.empty();
    }

    /** An unresolved annotation may be a misspelled {@code @On}, and an unresolved supertype may have a handler. */
    private static boolean mayBeHandler(Elements elements, TypeElement holder, Element method) {
        if (Annotations.has(method, KnownTypes.ON) || Annotations.anyUnknown(method)) {
            return true;
        }
        var hierarchy = TypeHierarchy.of(holder);
        return !hierarchy.isResolved()
                || Members.annotated(Members.of(elements, holder, hierarchy), KnownTypes.ON)
                        .anyMatch(each -> each.method().equals(method));
    }

    private static Stream<MisplacedAnnotation> provided(Element parameter) {
        if (!(parameter.getEnclosingElement() instanceof ExecutableElement method
                && method.getEnclosingElement() instanceof TypeElement holder)) {
            return Stream.empty();
        }
        boolean isActor = Annotations.has(holder, KnownTypes.ACTOR);
        boolean isConstructor = method.getKind() == ElementKind.CONSTRUCTOR;
        // Other rules report the unsupported parameters of handlers and hooks.
        boolean isCalled = CALLED.stream().anyMatch(each -> Annotations.has(method, each));
        return (isActor && isConstructor) || Sagas.isSaga(holder) || isCalled || Annotations.anyUnknown(holder)
                ? Stream.empty()
                : Stream.of(new MisplacedProvided(
                        parameter.getSimpleName().toString(),
                        isConstructor ? "" : method.getSimpleName().toString(),
                        Declarations.read(holder),
                        isActor,
                        NestedBehaviors.isBehavior(holder),
                        Origin.of(parameter)));
    }

    private static Stream<MisplacedAnnotation> misplacedIn(TypeElement type) {
        var nested = Stream.concat(
                codecTargets(type).flatMap(MisplacedAnnotationReader::codecs),
                ElementFilter.typesIn(type.getEnclosedElements()).stream()
                        .flatMap(MisplacedAnnotationReader::misplacedIn));
        if (Annotations.anyUnknown(type)) {
            return nested;
        } else if (ProjectionReader.isProjection(type) || Sagas.isSaga(type)) {
            return Stream.concat(annotations(type, List.of(HostingReader.POOL, HostingReader.SUBSCRIBES)), nested);
        }
        return Annotations.has(type, KnownTypes.ACTOR)
                ? Stream.of(unsaved(type), queries(type, Stream.of(type)), nested)
                        .flatMap(each -> each)
                : Stream.of(
                                annotations(type, REQUIRE_ACTOR),
                                methods(type),
                                queries(type, Stream.empty()),
                                behavior(type),
                                nested)
                        .flatMap(each -> each);
    }

    /** Checks only declared methods, because inherited ones may be meant for another, durable subclass. */
    private static Stream<MisplacedAnnotation> unsaved(TypeElement actor) {
        return Annotations.has(actor, KnownTypes.DURABLE)
                ? Stream.empty()
                : uncalled(actor, STATE_METHODS, Place.TRANSIENT_ACTOR);
    }

    /** Checks the class and its declared fields. An actor may inherit the fields of a non-final class. */
    private static Stream<MisplacedAnnotation> queries(TypeElement type, Stream<TypeElement> itself) {
        boolean isActor = Annotations.has(type, KnownTypes.ACTOR);
        if (isActor
                ? Annotations.has(type, KnownTypes.DURABLE)
                : !type.getModifiers().contains(Modifier.FINAL)) {
            return Stream.empty();
        }
        return Stream.concat(itself, ElementFilter.fieldsIn(type.getEnclosedElements()).stream())
                .flatMap(each -> Annotations.find(each, KnownTypes.QUERYABLE).stream()
                        .map(annotation -> new MisplacedQueryable(
                                each.getSimpleName().toString(),
                                Declarations.read(type),
                                isActor,
                                Origin.of(each, annotation))));
    }

    /** Returns the elements that may have {@code @EncodedBy}: the class, and its fields or components. */
    private static Stream<Element> codecTargets(TypeElement type) {
        return Stream.concat(
                Stream.of(type),
                type.getKind() == ElementKind.RECORD
                        ? type.getRecordComponents().stream()
                        : ElementFilter.fieldsIn(type.getEnclosedElements()).stream());
    }

    private static Stream<MisplacedAnnotation> codecs(Element user) {
        return Annotations.find(user, KnownTypes.ENCODED_BY).stream()
                .flatMap(annotation -> Annotations.values(annotation, "value").stream()
                        .filter(each -> each.getValue() instanceof DeclaredType type
                                && type.getKind() == TypeKind.DECLARED
                                && !TypeHierarchy.of((TypeElement) type.asElement())
                                        .contains(KnownTypes.CODEC))
                        .map(each -> new NotACodec(each.getValue().toString(), Origin.of(user, annotation, each))));
    }

    private static Stream<MisplacedAnnotation> annotations(TypeElement type, List<ClassName> forActors) {
        return forActors.stream()
                .flatMap(name -> Annotations.find(type, name).stream()
                        .map(each -> new AnnotationWithoutActor(
                                name.simpleName(), Declarations.read(type), Origin.of(type, each))));
    }

    private static Stream<MisplacedAnnotation> methods(TypeElement type) {
        if (!type.getModifiers().contains(Modifier.FINAL)
                || !TypeHierarchy.of(type).isResolved()) {
            return Stream.empty();
        }
        return NestedBehaviors.isBehavior(type)
                ? uncalled(type, ACTOR_ONLY, Place.BEHAVIOR)
                : uncalled(type, CALLED, isInActor(type) ? Place.CLASS_IN_ACTOR : Place.PLAIN_CLASS);
    }

    private static Stream<MisplacedAnnotation> uncalled(TypeElement type, List<ClassName> annotations, Place place) {
        return ElementFilter.methodsIn(type.getEnclosedElements()).stream()
                .flatMap(method -> annotations.stream()
                        .filter(each -> Annotations.has(method, each))
                        .map(each -> new UncalledMethod(
                                each.simpleName(),
                                method.getSimpleName().toString(),
                                Declarations.read(type),
                                place,
                                Origin.of(method))));
    }

    private static Stream<MisplacedAnnotation> behavior(TypeElement type) {
        return NestedBehaviors.isBehavior(type) && !isInActor(type)
                ? Stream.of(new BehaviorOutsideActor(Declarations.read(type), Origin.of(type)))
                : Stream.empty();
    }

    private static boolean isInActor(TypeElement type) {
        return type.getEnclosingElement() instanceof TypeElement around
                && (Annotations.has(around, KnownTypes.ACTOR) || isInActor(around));
    }
}
