package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.Migration;
import dev.casty.processor.model.MisplacedAnnotation;
import dev.casty.processor.model.MisplacedAnnotation.MisplacedMigration;
import dev.casty.processor.model.MisplacedAnnotation.MisplacedVersion;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.Parameter.Role;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.read.handler.MethodReader;
import dev.casty.processor.read.type.TypeReader;
import dev.casty.processor.read.type.TypeTableReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;

/** Reads {@code @Migrate} methods. */
public record MigrationReader(TypeReader types, MethodReader methods, TypeTableReader table) {
    static final ClassName MIGRATE = KnownTypes.annotation("Migrate");
    static final ClassName REVERT = KnownTypes.annotation("Revert");
    private static final ClassName DEFAULTED = KnownTypes.annotation("Defaulted");

    /** Returns the migrations that the actor declares, oldest first. */
    List<Migration> read(TypeElement actor, boolean isOfSavedState) {
        return read(actor, isOfSavedState, MIGRATE, "from");
    }

    /** Reads the {@code @Revert} methods. The {@code from} of each is the version that it returns. */
    List<Migration> readReverts(TypeElement actor, boolean isOfSavedState) {
        return read(actor, isOfSavedState, REVERT, "to");
    }

    private List<Migration> read(TypeElement actor, boolean isOfSavedState, ClassName marker, String element) {
        var migrations = new ArrayList<Migration>();
        for (var method :
                ElementFilter.methodsIn(Sagas.behind(actor).orElse(actor).getEnclosedElements())) {
            Annotations.find(method, marker)
                    .ifPresent(annotation -> Annotations.number(annotation, element)
                            .ifPresentOrElse(
                                    from -> migrations.add(read(method, annotation, from, isOfSavedState)),
                                    types::markUnresolved));
        }
        migrations.sort(Comparator.comparingInt(Migration::from));
        return migrations;
    }

    private Migration read(ExecutableElement method, AnnotationMirror annotation, int from, boolean isOfSavedState) {
        method.getParameters().forEach(each -> table.add(each.asType(), method));
        if (method.getReturnType().getKind() != TypeKind.VOID) {
            table.add(method.getReturnType(), method);
        }
        return new Migration(
                from,
                methods.read(method, erased -> Role.ARGUMENT),
                isOfSavedState,
                defaulted(method),
                Annotations.isSet(annotation, "lossy"),
                sameMeaning(annotation));
    }

    /** The list may name the record of an operation, which exists only in the next round. */
    private Set<String> sameMeaning(AnnotationMirror annotation) {
        var classes = Annotations.values(annotation, "sameMeaning").stream()
                .map(methods.compilation()::classIn)
                .toList();
        methods.types().markUnresolvedUnless(classes.stream().allMatch(Optional::isPresent));
        return classes.stream()
                .flatMap(Optional::stream)
                .map(each -> ClassName.get(each).reflectionName())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the names in the {@code @Defaulted} annotation of the method's parameter type. */
    private static Set<String> defaulted(ExecutableElement method) {
        return method.getParameters().stream()
                .flatMap(each -> each.asType() instanceof DeclaredType type
                        ? Annotations.texts(type.asElement(), DEFAULTED)
                        : Stream.empty())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Reports an annotated method that would never run. */
    static Stream<MisplacedAnnotation> misplaced(Element annotated) {
        return annotated.getKind() == ElementKind.METHOD
                        && annotated.getEnclosingElement() instanceof TypeElement holder
                        && !mayBeDurableActor(holder)
                        && !isJvmStatic(annotated, holder)
                ? Stream.of(new MisplacedMigration(
                        annotated.getSimpleName().toString(), Declarations.read(holder), Origin.of(annotated)))
                : Stream.empty();
    }

    /** Reports a {@code @StateVersion} that has no effect. */
    static Stream<MisplacedAnnotation> misplacedVersion(Element annotated) {
        return annotated instanceof TypeElement type && !mayBeDurableActor(type)
                ? Stream.of(new MisplacedVersion(Declarations.read(type), Origin.of(type)))
                : Stream.empty();
    }

    private static boolean mayBeDurableActor(TypeElement type) {
        return Annotations.anyUnknown(type)
                || Sagas.isSaga(type)
                || (Annotations.has(type, KnownTypes.ACTOR) && Annotations.has(type, KnownTypes.DURABLE));
    }

    /** Kotlin compiles a {@code @JvmStatic} function into both the companion object and its enclosing class. */
    private static boolean isJvmStatic(Element method, TypeElement holder) {
        return Annotations.has(method, ClassName.get("kotlin.jvm", "JvmStatic"))
                && holder.getEnclosingElement() instanceof TypeElement outer
                && ElementFilter.methodsIn(outer.getEnclosedElements()).stream()
                        .anyMatch(each -> each.getSimpleName().equals(method.getSimpleName())
                                && (Annotations.has(each, MIGRATE) || Annotations.has(each, REVERT)));
    }
}
