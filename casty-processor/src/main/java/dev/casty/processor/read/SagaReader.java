package dev.casty.processor.read;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.SagaModel;
import dev.casty.processor.model.StepEffects;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.ProvidedParameter;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.DurationParser;
import dev.casty.processor.read.element.GeneratedNames;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.KotlinClass;
import dev.casty.processor.read.element.Members;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.read.element.StableNames;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.handler.LimitReader;
import dev.casty.processor.read.handler.MethodReader;
import dev.casty.processor.read.saga.ConditionReader;
import dev.casty.processor.read.saga.DeclaredEffectsReader;
import dev.casty.processor.read.saga.EffectsReader;
import dev.casty.processor.read.saga.ReservedMethods;
import dev.casty.processor.read.saga.SagaSource;
import dev.casty.processor.read.type.TypeReader;
import dev.casty.processor.read.type.TypeTableReader;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import org.jspecify.annotations.Nullable;

/** Reads a {@code @Saga} class. Everything that an actor may have too is read later, from the generated subclass. */
public final class SagaReader {
    private static final String DEFAULT_IDLE = "30s";
    private static final ClassName START = KnownTypes.annotation("Start");
    private static final ClassName END = KnownTypes.annotation("End");
    private static final ClassName RETIRED = KnownTypes.annotation("Retired");

    private final Compilation compilation;
    private final TypeElement saga;
    private final TypeReader types;
    private final MethodReader methods;
    private final SagaSource source;
    private final EffectsReader effects;
    private final List<ExecutableElement> declared;

    private SagaReader(Compilation compilation, TypeElement saga) {
        this.compilation = compilation;
        this.saga = saga;
        types = new TypeReader(compilation, saga);
        methods = new MethodReader(compilation, types, saga, GeneratedNames.name(saga, GeneratedNames.Role.CONTEXT));
        source = SagaSource.of(compilation, saga, types);
        effects = new EffectsReader(compilation, source, saga);
        declared = ElementFilter.methodsIn(saga.getEnclosedElements());
    }

    public static SagaModel read(Compilation compilation, TypeElement saga) {
        return new SagaReader(compilation, saga).read();
    }

    /** Returns the annotations that have an effect only in a saga. */
    static List<ClassName> methodAnnotations() {
        return Stream.concat(
                        Stream.of(START, END, RETIRED),
                        Stream.of(SagaModel.Kind.values()).map(SagaReader::annotation))
                .toList();
    }

    private static ClassName annotation(SagaModel.Kind kind) {
        return KnownTypes.annotation(kind.annotation());
    }

    private SagaModel read() {
        types.recordUse(saga);
        new HiddenOverloadReader(compilation, saga).await(types);
        var steps = new ArrayList<SagaModel.Step>();
        for (var method : declared) {
            for (var kind : SagaModel.Kind.values()) {
                Annotations.find(method, annotation(kind)).ifPresent(each -> steps.add(step(method, kind, each)));
            }
        }
        return new SagaModel(
                types.declaration(saga),
                Sagas.actorName(saga),
                Sagas.stableName(saga),
                GeneratedNames.name(saga, GeneratedNames.Role.CONTEXT),
                saga.getModifiers().contains(Modifier.FINAL),
                copy(Annotations.find(saga, Sagas.SAGA).orElseThrow()).members().getOrDefault("refusals", List.of()),
                annotations(),
                new ConstructorReader(types, new TypeTableReader(compilation, types, saga)).read(saga),
                methods(each -> Annotations.has(each, START)),
                steps,
                methods(each -> Annotations.has(each, END)),
                methods(SagaReader::isUnannotated),
                statusMethods(),
                memberNames(each -> each.getKind().isField()),
                memberNames(_ -> true),
                new ReservedMethods(compilation, types, saga).read(),
                qualifiers(),
                types.isResolved(),
                types.warnings());
    }

    private List<String> statusMethods() {
        return Members.of(compilation.elements(), saga, TypeHierarchy.of(saga)).stream()
                .map(Members.Member::method)
                .filter(each -> each.getModifiers().contains(Modifier.ABSTRACT)
                        && each.getParameters().isEmpty()
                        && compilation.isClass(
                                each.getReturnType(), type -> SagaModel.STATUS.equals(ClassName.get(type))))
                .map(each -> each.getSimpleName().toString())
                .distinct()
                .toList();
    }

    private Set<String> memberNames(Predicate<Element> kind) {
        return TypeHierarchy.of(saga).classes().stream()
                .flatMap(each -> each.getEnclosedElements().stream().filter(kind))
                .map(each -> each.getSimpleName().toString())
                .collect(Collectors.toSet());
    }

    private Map<Origin, List<AnnotationSpec>> qualifiers() {
        var qualifiers = new HashMap<Origin, List<AnnotationSpec>>();
        Stream.concat(ElementFilter.constructorsIn(saga.getEnclosedElements()).stream(), declared.stream())
                .flatMap(each -> each.getParameters().stream())
                .filter(each -> Annotations.has(each, KnownTypes.PROVIDED))
                .forEach(parameter -> qualifiers.put(
                        types.origin(parameter),
                        parameter.getAnnotationMirrors().stream()
                                .filter(SagaReader::isForContainer)
                                .map(this::copy)
                                .toList()));
        return qualifiers;
    }

    /** The generated parameter gets its own {@code @Provided} and {@code @Nullable}. */
    private static boolean isForContainer(AnnotationMirror annotation) {
        var retention = annotation.getAnnotationType().asElement().getAnnotation(Retention.class);
        return retention != null
                && retention.value() == RetentionPolicy.RUNTIME
                && !nameOf(annotation).equals(KnownTypes.PROVIDED)
                && !nameOf(annotation).simpleName().equals("Nullable");
    }

    private static boolean isUnannotated(ExecutableElement method) {
        return method.getAnnotationMirrors().stream()
                .map(SagaReader::nameOf)
                .filter(each -> each.packageName().equals(Sagas.SAGA.packageName()))
                .allMatch(each -> each.equals(KnownTypes.RETRY) || each.equals(LimitReader.LIMIT));
    }

    private List<AnnotationSpec> annotations() {
        var copies = new ArrayList<AnnotationSpec>();
        for (var each : saga.getAnnotationMirrors()) {
            var name = nameOf(each);
            if ((name.packageName().equals(Sagas.SAGA.packageName()) && !name.equals(Sagas.SAGA))
                    || name.equals(ClassName.get(SuppressWarnings.class))) {
                var copy = copy(each).toBuilder();
                if (name.equals(KeyReader.KEYED)
                        && Annotations.value(each, "idle").isEmpty()) {
                    copy.addMember("idle", "$S", DEFAULT_IDLE);
                }
                copies.add(copy.build());
            }
        }
        return copies;
    }

    private static ClassName nameOf(AnnotationMirror annotation) {
        return ClassName.get((TypeElement) annotation.getAnnotationType().asElement());
    }

    private AnnotationSpec copy(AnnotationMirror annotation) {
        var copy = AnnotationSpec.get(annotation);
        if (copy.toString().contains("<error>")) {
            types.markUnresolved();
        }
        return copy;
    }

    private SagaModel.Step step(ExecutableElement method, SagaModel.Kind kind, AnnotationMirror annotation) {
        var undo = reference(method, annotation, "undo");
        var when = reference(method, annotation, "when");
        return new SagaModel.Step(
                stepName(method),
                kind,
                method(method),
                undo,
                when,
                text(annotation, "timeout").map(DurationParser::parse).orElse(null),
                Annotations.isSet(annotation, "optional"),
                Annotations.isSet(annotation, "pointOfNoReturn"),
                Annotations.isSet(annotation, "trustRefusal"),
                Annotations.has(method, RETIRED),
                Annotations.find(method, RETIRED)
                        .flatMap(each -> text(each, "replacedBy"))
                        .map(this::stableName)
                        .orElse(""),
                effects(method, undo == null ? "" : undo.name()),
                text(annotation, "undo").stream()
                        .flatMap(this::named)
                        .map(each -> effects(each, ""))
                        .findFirst()
                        .orElse(StepEffects.UNKNOWN),
                when == null ? SagaModel.ConditionCode.NONE : ConditionReader.read(source, when.name()),
                contract(method, annotation));
    }

    private SagaModel.Contract contract(ExecutableElement step, AnnotationMirror annotation) {
        var declarations = new DeclaredEffectsReader(compilation, saga);
        boolean requests = effects.takesId(step)
                || (Annotations.isSet(annotation, "pointOfNoReturn") && declarations.takesService(step));
        return new SagaModel.Contract(
                declarations.reachesActors(step),
                requests && !Annotations.isSet(annotation, "trustRefusal"),
                declarations.takesService(step),
                declarations.hasAbstractService(step));
    }

    private StepEffects effects(ExecutableElement method, String undo) {
        return effects.read(
                method,
                !method(method).method().parameters(Parameter.Role.CONTEXT).isEmpty(),
                undo);
    }

    private String stepName(ExecutableElement method) {
        return StableNames.of(method, sourceName(method));
    }

    /** Kotlin appends the name of the module to that of an internal function, as in {@code debit$shop}. */
    private String sourceName(ExecutableElement method) {
        var name = method.getSimpleName().toString();
        return KotlinClass.isKotlin(saga) ? name.replaceFirst("\\$.*", "") : name;
    }

    private Stream<ExecutableElement> named(String name) {
        boolean isJvmName =
                declared.stream().anyMatch(each -> each.getSimpleName().contentEquals(name));
        return declared.stream()
                .filter(each -> name.contentEquals(isJvmName ? each.getSimpleName() : sourceName(each)));
    }

    /** A step can be referred to by its stable name, or else by the name of its method. */
    private String stableName(String reference) {
        return declared.stream().map(this::stepName).anyMatch(reference::equals)
                ? reference
                : named(reference).map(this::stepName).findFirst().orElse(reference);
    }

    private static Optional<String> text(AnnotationMirror annotation, String member) {
        return Annotations.text(annotation, member).filter(each -> !each.isEmpty());
    }

    private SagaModel.@Nullable Reference reference(
            ExecutableElement from, AnnotationMirror annotation, String member) {
        return text(annotation, member)
                .map(name -> new SagaModel.Reference(
                        name,
                        named(name).map(this::method).toList(),
                        compilation.isSource(from) ? Origin.of(from, annotation) : types.origin(from)))
                .orElse(null);
    }

    private List<SagaModel.SagaMethod> methods(Predicate<ExecutableElement> filter) {
        return declared.stream().filter(filter).map(this::method).toList();
    }

    private SagaModel.SagaMethod method(ExecutableElement element) {
        var read = methods.read(
                element,
                erased -> erased.equals(SagaModel.STEP_ID) ? Parameter.Role.ARGUMENT : Parameter.Role.MESSAGE,
                true);
        var parameters = read.parameters();
        var provided = new ArrayList<ProvidedParameter>();
        for (int at = 0; at < parameters.size(); at++) {
            var variable = element.getParameters().get(at);
            var annotation = Annotations.find(variable, KnownTypes.PROVIDED).orElse(null);
            if (annotation != null) {
                provided.add(new ProvidedParameter(
                        parameters.get(at), text(annotation, "value").orElse(""), Annotations.isNullable(variable)));
            }
        }
        var settings = Stream.of(KnownTypes.RETRY, LimitReader.LIMIT)
                .flatMap(each -> Annotations.find(element, each).stream())
                .map(this::copy)
                .toList();
        return new SagaModel.SagaMethod(read, provided, settings);
    }
}
