package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.Durability;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.KotlinProblem;
import dev.casty.processor.model.KotlinProblem.Kind;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.KotlinClass;
import dev.casty.processor.read.element.Operations;
import dev.casty.processor.read.element.Suppressions;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.metadata.ClassMetadata;
import dev.casty.processor.read.metadata.ClassMetadata.Function;
import dev.casty.processor.read.metadata.ClassMetadata.Property;
import dev.casty.processor.read.metadata.ClassMetadata.Trait;
import dev.casty.processor.read.type.TypeReader;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/** Compares the stubs of a Kotlin actor and its behaviors with their metadata, to find what the other readers miss. */
final class KotlinActorReader {
    private static final String NOT_PERSISTED = "CASTY-0212";
    private static final String NOT_SERIALIZED = "CASTY-0231";
    private static final String UNUSABLE = "CASTY-0421";
    private static final ClassName JVM_OVERLOADS = ClassName.get("kotlin.jvm", "JvmOverloads");

    private final Compilation compilation;
    private final TypeReader types;
    private final Durability durability;
    private final List<KotlinProblem> problems = new ArrayList<>();

    KotlinActorReader(Compilation compilation, TypeReader types, Durability durability) {
        this.compilation = compilation;
        this.types = types;
        this.durability = durability;
    }

    /**
     * Returns the problems of an actor.
     *
     * @param serialized the Kotlin classes in its messages, replies and state
     */
    List<KotlinProblem> read(TypeElement actor, List<TypeElement> behaviors, Iterable<TypeElement> serialized) {
        readClass(actor, true);
        behaviors.forEach(each -> readClass(each, false));
        for (var each : serialized) {
            readFailure(each);
            KotlinClass.of(each).ifPresent(this::readSerialized);
        }
        return problems.stream().distinct().toList();
    }

    private void readSerialized(KotlinClass kotlin) {
        switch (kotlin.metadata().kind()) {
            case DATA_CLASS -> readDelegation(kotlin);
            case OBJECT, ENUM ->
                TypeHierarchy.of(kotlin.element())
                        .classes()
                        .forEach(each -> KotlinClass.of(each).ifPresent(this::readSharedState));
            default -> {}
        }
    }

    /** Only the identity of an object or enum constant is serialized. */
    private void readSharedState(KotlinClass holder) {
        for (var each : holder.stored()) {
            boolean isMutable = each.is(Trait.VAR)
                    || KotlinMutability.reason(compilation, each.type()).isPresent();
            if (isMutable && !Suppressions.covers(holder.element(), NOT_SERIALIZED)) {
                var exemption = each.is(Trait.DELEGATED) ? "@delegate:Transient" : "@Transient";
                add(Kind.SHARED_STATE, holder.element(), each.name(), exemption, holder.element());
            }
        }
    }

    private void readClass(TypeElement type, boolean isActor) {
        KotlinClass.of(type).filter(_ -> isActor).ifPresent(this::readConstructors);
        boolean hasState = durability instanceof Durable durable && !(isActor && durable.isCustom());
        for (var each : TypeHierarchy.of(type).classes()) {
            readFailure(each);
            KotlinClass.of(each).ifPresent(kotlin -> {
                readFunctions(kotlin);
                if (hasState) {
                    readState(kotlin, isActor);
                    readHiddenAnnotations(kotlin);
                }
                if (hasState && isActor) {
                    readConfiguration(type, kotlin);
                }
            });
        }
    }

    private void readHiddenAnnotations(KotlinClass kotlin) {
        var type = kotlin.element();
        kotlin.metadata().constructors().stream()
                .limit(1)
                .map(ClassMetadata.Constructor::parameters)
                .filter(all -> all.stream().anyMatch(each -> KotlinClass.isValueClass(compilation, each.type())))
                .flatMap(List::stream)
                .filter(each -> each.hasUnknownAnnotations() && !Annotations.suppresses(type, UNUSABLE))
                .filter(each ->
                        kotlin.stored().stream().anyMatch(field -> field.name().equals(each.name())))
                .forEach(each -> add(Kind.HIDDEN_ANNOTATIONS, type, each.name(), "", type));
    }

    private void readFailure(TypeElement type) {
        KotlinClass.failure(type).ifPresent(reason -> add(Kind.UNREADABLE_METADATA, type, "", reason, type));
    }

    private void readConstructors(KotlinClass actor) {
        var type = actor.element();
        if (actor.is(ClassMetadata.Kind.OBJECT) || actor.is(ClassMetadata.Kind.COMPANION)) {
            add(Kind.OBJECT, type, "", "", type);
        }
        var usable = ElementFilter.constructorsIn(type.getEnclosedElements()).stream()
                .filter(each -> Declarations.visibility(each) != Visibility.PRIVATE)
                .toList();
        usable.forEach(each -> readSignature(type, each, "constructor"));
        readProvidedDefaults(actor);
        if (usable.isEmpty()) {
            actor.metadata().constructors().stream()
                    .flatMap(each -> each.parameters().stream())
                    .filter(each -> KotlinClass.isValueClass(compilation, each.type()))
                    .findFirst()
                    .ifPresent(each ->
                            add(Kind.VALUE_CONSTRUCTOR, type, "", each.type().className(), type));
        }
    }

    /** kapt maps the position of a field to the Kotlin source, but not that of a generated constructor. */
    private void readProvidedDefaults(KotlinClass actor) {
        var type = actor.element();
        for (var constructor : actor.metadata().constructors()) {
            for (var each : constructor.parameters()) {
                if (each.hasDefault()
                        && !constructor.isPrivate()
                        && parameters(type, each.name()).anyMatch(KotlinActorReader::isProvided)
                        && !Suppressions.covers(type, UNUSABLE)) {
                    var field = actor.metadata().properties().stream()
                            .filter(property -> property.name().equals(each.name()))
                            .flatMap(property -> actor.field(property).stream())
                            .map(Element.class::cast)
                            .findFirst();
                    add(Kind.PROVIDED_DEFAULT, type, each.name(), "", field.orElse(type));
                }
            }
        }
    }

    private static Stream<? extends Element> parameters(TypeElement type, String name) {
        return Declarations.constructorParameters(type)
                .filter(each -> each.getSimpleName().contentEquals(name));
    }

    private static boolean isProvided(Element parameter) {
        return Annotations.has(parameter, KnownTypes.PROVIDED);
    }

    private void readFunctions(KotlinClass kotlin) {
        var type = kotlin.element();
        var methods = ElementFilter.methodsIn(type.getEnclosedElements()).stream()
                .filter(each -> SourceVersion.isName(each.getSimpleName()))
                .toList();
        var annotated = methods.stream().filter(KotlinActorReader::isAnnotated).toList();
        annotated.forEach(each -> readSignature(type, each, each.getSimpleName().toString()));
        var declared = kotlin.metadata().functions().stream()
                .filter(each -> KotlinClass.anyOfCasty(each.annotations()))
                .collect(Collectors.groupingBy(Function::jvmName, Collectors.counting()));
        for (var each : kotlin.metadata().functions()) {
            readResult(type, each, annotated);
            readOperation(type, each, annotated);
            if (KotlinClass.anyOfCasty(each.annotations())) {
                // Overloads share their JVM name, so compare how many there are.
                if (count(annotated, each) < declared.getOrDefault(each.jvmName(), 0L)) {
                    boolean isMangled = each.jvmName().startsWith(each.name() + "-");
                    add(isMangled ? Kind.MANGLED_FUNCTION : Kind.HIDDEN_FUNCTION, type, each.name(), "", type);
                }
            } else if (each.hasUnknownAnnotations()
                    && compilation.isSource(type)
                    && count(methods, each) == 0
                    && !Annotations.suppresses(type, UNUSABLE)) {
                add(Kind.UNKNOWN_ANNOTATIONS, type, each.name(), "", type);
            }
        }
    }

    /** The JVM names of an operation and its parameters are stored, so they must be those that the user has chosen. */
    private void readOperation(TypeElement type, Function function, List<ExecutableElement> annotated) {
        var methods = annotated.stream()
                .filter(each -> each.getSimpleName().contentEquals(function.jvmName()))
                .filter(Operations::isDeclaredAsOne)
                .toList();
        if (methods.isEmpty()) {
            return;
        }
        var method = methods.getFirst();
        if (function.jvmName().startsWith(function.name() + "$")) {
            add(Kind.INTERNAL_OPERATION, type, function.name(), "", method);
        } else if (methods.stream().anyMatch(each -> Annotations.has(each, JVM_OVERLOADS)) && methods.size() > 1) {
            add(Kind.OVERLOADED_OPERATION, type, function.name(), "", method);
        } else if (method.getParameters().stream()
                .anyMatch(each -> isRenamed(each.getSimpleName().toString(), function))) {
            add(Kind.UNNAMED_ARGUMENT, type, function.name(), "", method);
        }
    }

    /** Recognizes the names that kapt invents, and those of a class file that a Java component can't have. */
    private static boolean isRenamed(String parameter, Function function) {
        return !SourceVersion.isName(parameter)
                || (parameter.matches("\\$this\\$.*|p\\d+_.*")
                        && !function.parameterNames().contains(parameter));
    }

    /** A handler that doesn't return {@code Unit} still works with the reply type Object, but a hook never does. */
    private void readResult(TypeElement type, Function function, List<ExecutableElement> annotated) {
        if (!isUnresolved(function.result().className())) {
            return;
        }
        annotated.stream()
                .filter(each -> each.getSimpleName().contentEquals(function.jvmName())
                        && each.getReturnType().toString().equals("java.lang.Object"))
                .forEach(each -> add(
                        Annotations.has(each, KnownTypes.ON) ? Kind.INFERRED_RESULT : Kind.UNRESOLVED_TYPE,
                        type,
                        function.name(),
                        "the result",
                        each));
    }

    private static long count(List<ExecutableElement> methods, Function function) {
        return methods.stream()
                .filter(each -> each.getSimpleName().contentEquals(function.jvmName()))
                .count();
    }

    private static boolean isAnnotated(Element method) {
        return KotlinClass.anyOfCasty(method.getAnnotationMirrors().stream()
                .map(each -> each.getAnnotationType().asElement().toString())
                .collect(Collectors.toSet()));
    }

    private void readSignature(TypeElement type, ExecutableElement method, String name) {
        for (var parameter : method.getParameters()) {
            var text = parameter.asType().toString();
            if (text.startsWith("kotlin.coroutines.Continuation<")) {
                add(Kind.SUSPEND, type, name, "", method);
            } else if (isUnresolved(text)) {
                add(Kind.UNRESOLVED_TYPE, type, name, "the parameter " + parameter.getSimpleName(), method);
            }
        }
        if (isUnresolved(method.getReturnType().toString())) {
            add(Kind.UNRESOLVED_TYPE, type, name, "the result", method);
        }
    }

    private static boolean isUnresolved(String type) {
        return type.contains("NonExistentClass");
    }

    private void readState(KotlinClass kotlin, boolean isActor) {
        readDelegation(kotlin);
        for (var each : kotlin.stored()) {
            if (isActor && (isExcluded(each) || belongsToConstructor(kotlin, each))) {
                continue;
            }
            var field = kotlin.field(each);
            if (field.isEmpty()) {
                add(Kind.HIDDEN_PROPERTY, kotlin.element(), each.name(), "", kotlin.element());
            } else if (KotlinClass.isValueClass(compilation, each.type())) {
                add(
                        Kind.VALUE_PROPERTY,
                        kotlin.element(),
                        each.name(),
                        each.type().className(),
                        field.get());
            }
        }
    }

    /** Finds the properties of an actor or its superclass that can change, but that count as configuration. */
    private void readConfiguration(TypeElement actor, KotlinClass holder) {
        for (var each : holder.stored()) {
            var place = holder.field(each).map(Element.class::cast).orElse(holder.element());
            boolean isExempt = isExcluded(each)
                    || Suppressions.covers(actor, NOT_PERSISTED)
                    || Suppressions.covers(place, NOT_PERSISTED)
                    || parameters(actor, each.name())
                            .anyMatch(it -> isProvided(it) || Suppressions.covers(it, NOT_PERSISTED));
            if (!isExempt && isConfiguration(holder, each)) {
                KotlinMutability.reason(compilation, each.type())
                        .ifPresent(reason -> add(Kind.MUTABLE_CONFIGURATION, actor, each.name(), reason, place));
            }
        }
    }

    private boolean isConfiguration(KotlinClass holder, Property property) {
        if (holder.field(property).isEmpty()) {
            return belongsToConstructor(holder, property);
        }
        return durability instanceof Durable durable
                && durable.fields().stream()
                        .anyMatch(each -> each.fromConstructor() && each.name().equals(property.field()));
    }

    private boolean isExcluded(Property property) {
        return durability instanceof Durable durable
                && durable.excludes().stream().anyMatch(each -> each.name().equals(property.field()));
    }

    private static boolean belongsToConstructor(KotlinClass kotlin, Property property) {
        return !property.is(Trait.VAR)
                && kotlin.metadata().constructors().stream()
                        .flatMap(each -> each.parameters().stream())
                        .anyMatch(each -> each.name().equals(property.name()));
    }

    /** The delegate is in a synthetic field, unless it is a property, which must then have the interface's type. */
    private void readDelegation(KotlinClass kotlin) {
        var type = kotlin.element();
        if (!kotlin.metadata().delegatesInterface() || Annotations.suppresses(type, NOT_SERIALIZED)) {
            return;
        }
        var util = compilation.types();
        boolean hasProperty = ElementFilter.fieldsIn(type.getEnclosedElements()).stream()
                .anyMatch(field -> type.getInterfaces().stream()
                        .anyMatch(each -> util.isSubtype(util.erasure(field.asType()), util.erasure(each))));
        if (!hasProperty) {
            add(Kind.DELEGATION, type, "", "", type);
        }
    }

    private void add(Kind kind, TypeElement type, String member, String detail, Element place) {
        var subject = TypeNames.of(ClassName.get(type)) + (member.isEmpty() ? "" : "." + member);
        problems.add(new KotlinProblem(kind, subject, detail, types.origin(place)));
    }
}
