package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.ProjectionModel;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.Members;
import dev.casty.processor.read.element.Operations;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.read.element.SealedTypes;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.handler.MethodReader;
import dev.casty.processor.read.type.MarkReader;
import dev.casty.processor.read.type.TypeReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/** Reads a {@code @Projection} class, and matches the events of its emitters with its handlers. */
public final class ProjectionReader {
    private static final ClassName PROJECTION = KnownTypes.annotation("Projection");
    private static final ClassName ON_REBUILD = KnownTypes.annotation("OnRebuild");

    /** The types whose text is the same in every release. */
    private static final Set<TypeName> KEY_TYPES =
            Set.of(ClassName.get(String.class), TypeName.INT.box(), TypeName.LONG.box(), ClassName.get(UUID.class));

    private final Compilation compilation;
    private final TypeElement type;
    private final TypeReader types;
    private final MethodReader methods;

    /** The event type of each handler that has one. */
    private final Map<ProjectionModel.Handler, TypeMirror> taken = new LinkedHashMap<>();

    private ProjectionReader(Compilation compilation, TypeElement type) {
        this.compilation = compilation;
        this.type = type;
        types = new TypeReader(compilation, type);
        methods = new MethodReader(compilation, types, type, KnownTypes.ACTOR_CONTEXT);
    }

    public static boolean isProjection(TypeElement type) {
        return Annotations.has(type, PROJECTION);
    }

    public static ProjectionModel read(Compilation compilation, TypeElement type) {
        return new ProjectionReader(compilation, type)
                .read(Annotations.find(type, PROJECTION).orElseThrow());
    }

    private ProjectionModel read(AnnotationMirror annotation) {
        new HiddenOverloadReader(compilation, type).await(types);
        var members = Members.of(compilation.elements(), type, TypeHierarchy.of(type));
        var handlers = Members.annotated(members, KnownTypes.ON)
                .map(each -> handler(each.method()))
                .toList();
        var resets = methods.readAll(members, ON_REBUILD);
        var emitters = classes(type, PROJECTION, "of");
        var ignored = classes(type, FollowerReader.IGNORES, "value");
        var partitionBy = text(annotation, "partitionBy");
        var events = emitters.stream()
                .flatMap(this::eventsOf)
                .distinct()
                .map(each -> event(each, ignored, key(each, emitters, partitionBy)))
                .toList();
        var name = ClassName.get(type);
        return new ProjectionModel(
                types.declaration(type),
                ClassName.get(name.packageName(), String.join("_", name.simpleNames()) + "Projector"),
                text(annotation, "value"),
                Annotations.number(annotation, "partitions").orElse(1),
                partitionBy,
                Annotations.number(annotation, "batchSize").orElse(ProjectionModel.MAX_BATCH_SIZE),
                emitters.stream().map(ProjectionReader::emitter).toList(),
                handlers,
                resets,
                events,
                types.isResolved());
    }

    private static String text(AnnotationMirror annotation, String member) {
        return Annotations.text(annotation, member).orElse("");
    }

    private Stream<TypeElement> eventsOf(TypeElement emitter) {
        return classes(emitter, EventReader.EMITS, "value").stream()
                .flatMap(each -> SealedTypes.expand(each).leaves().reversed().stream());
    }

    private ProjectionModel.Key key(TypeElement event, List<TypeElement> emitters, String name) {
        var sources = emitters.stream()
                .filter(each -> eventsOf(each).anyMatch(event::equals))
                .toList();
        var named = sources.stream()
                .filter(each -> Annotations.find(each, KeyReader.KEYED)
                        .filter(keyed -> text(keyed, "value").equals(name))
                        .isPresent())
                .toList();
        if (named.stream().anyMatch(ProjectionReader::hasCompositeKey)) {
            return ProjectionModel.Key.COMPOSITE;
        } else if (named.size() == sources.size()) {
            return ProjectionModel.Key.EMITTER;
        }
        var component = event.getRecordComponents().stream()
                .filter(each -> each.getSimpleName().contentEquals(name))
                .findFirst()
                .orElse(null);
        if (component == null) {
            return ProjectionModel.Key.MISSING;
        } else if (MarkReader.isSensitive(component) || MarkReader.isSensitiveClass(event)) {
            return ProjectionModel.Key.SENSITIVE;
        }
        return KEY_TYPES.contains(types.read(component.asType(), type).name().box())
                ? ProjectionModel.Key.COMPONENT
                : ProjectionModel.Key.UNSUPPORTED_TYPE;
    }

    private static boolean hasCompositeKey(TypeElement emitter) {
        return ElementFilter.constructorsIn(emitter.getEnclosedElements()).stream()
                .map(each -> each.getParameters().stream()
                        .filter(parameter -> !Annotations.has(parameter, KnownTypes.PROVIDED))
                        .toList())
                .anyMatch(parts -> parts.size() > 1
                        || parts.stream().anyMatch(each -> isCompositeRecord(each.asType(), new HashSet<>())));
    }

    /** A record in a key contributes each of its components. {@code seen} ends the search in a recursive record. */
    private static boolean isCompositeRecord(TypeMirror type, Set<TypeElement> seen) {
        if (!(type instanceof DeclaredType declared && declared.asElement() instanceof TypeElement element)) {
            return false;
        }
        var components = element.getRecordComponents();
        return components.size() > 1
                || (seen.add(element) && components.stream().anyMatch(each -> isCompositeRecord(each.asType(), seen)));
    }

    private List<TypeElement> classes(TypeElement annotated, ClassName annotation, String member) {
        var classes = new ArrayList<TypeElement>();
        Annotations.values(annotated, annotation, member)
                .forEach(each -> compilation.classIn(each).ifPresentOrElse(classes::add, types::markUnresolved));
        return classes;
    }

    private static ProjectionModel.Emitter emitter(TypeElement emitter) {
        return new ProjectionModel.Emitter(
                ClassName.get(emitter),
                Sagas.stableName(emitter),
                Annotations.has(emitter, EventReader.EMITS) && Annotations.has(emitter, EventReader.EVENT_LOG));
    }

    private ProjectionModel.Handler handler(ExecutableElement element) {
        var method = methods.read(element, erased -> Parameter.Role.ARGUMENT);
        var parameters = IntStream.range(0, method.parameters().size())
                .filter(at -> !ProjectionModel.isConnection(method.parameters().get(at)))
                .<TypeMirror>mapToObj(methods.typeOf(element).getParameterTypes()::get)
                .toList();
        if (parameters.size() != 1 || Operations.namedMessage(element).isPresent()) {
            return new ProjectionModel.Handler(method, null, false);
        }
        var wrapped = compilation.argument(parameters.getFirst(), ProjectionModel.LOGGED);
        var event = compilation.types().erasure(wrapped.orElse(parameters.getFirst()));
        var handler =
                new ProjectionModel.Handler(method, types.read(event, element).name(), wrapped.isPresent());
        taken.put(handler, event);
        return handler;
    }

    private ProjectionModel.Event event(TypeElement event, List<TypeElement> ignored, ProjectionModel.Key key) {
        var matching = taken.entrySet().stream()
                .filter(each -> isSubtype(event.asType(), each.getValue()))
                .toList();
        var specific = matching.stream()
                .filter(each -> matching.stream()
                        .noneMatch(other -> isSubtype(other.getValue(), each.getValue())
                                && !isSubtype(each.getValue(), other.getValue())))
                .map(Map.Entry::getKey)
                .toList();
        return new ProjectionModel.Event(
                ClassName.get(event),
                Sagas.stableName(event),
                specific,
                ignored.stream().anyMatch(each -> isSubtype(event.asType(), each.asType())),
                compilation.isTypeVisible(event, type),
                key);
    }

    private boolean isSubtype(TypeMirror type, TypeMirror supertype) {
        var util = compilation.types();
        return util.isSubtype(util.erasure(type), util.erasure(supertype));
    }
}
