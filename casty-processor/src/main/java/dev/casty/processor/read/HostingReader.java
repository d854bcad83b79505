package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.FollowedType;
import dev.casty.processor.model.Protocol;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.hosting.HostingModel;
import dev.casty.processor.model.hosting.PoolModel;
import dev.casty.processor.model.hosting.SubscriptionModel;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.GeneratedNames;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.SealedTypes;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.type.TypeReader;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

/** Reads an actor's role, and its {@code @Pool} and {@code @Subscribes} annotations. */
public record HostingReader(Compilation compilation, TypeReader types, TypeElement actor) {
    public static final ClassName POOL = ClassName.get("dev.casty.pool", "Pool");
    static final ClassName SUBSCRIBES = ClassName.get("dev.casty.topic", "Subscribes");
    private static final int DEFAULT_QUEUE = 1_000;

    public static Optional<String> poolNameOf(TypeElement actor) {
        return Annotations.find(actor, POOL).flatMap(each -> Annotations.text(each, "name"));
    }

    HostingModel read(Protocol protocol) {
        var annotation = Annotations.find(actor, KnownTypes.ACTOR);
        var value = annotation.flatMap(each -> Annotations.value(each, "role"));
        var role = value.flatMap(each -> Annotations.text(each.getValue()));
        types.markUnresolvedUnless(value.isEmpty() || role.isPresent());
        return new HostingModel(
                role.orElse(HostingModel.MAIN_ROLE),
                value.map(each -> Origin.of(actor, annotation.orElseThrow(), each))
                        .orElseGet(() -> Origin.of(actor)),
                Annotations.find(actor, POOL).map(this::pool).orElse(null),
                Annotations.find(actor, SUBSCRIBES)
                        .map(each -> subscriptions(each, protocol))
                        .orElse(List.of()));
    }

    private PoolModel pool(AnnotationMirror annotation) {
        var name = Annotations.text(annotation, "name");
        var size = Annotations.number(annotation, "size");
        types.markUnresolvedUnless(name.isPresent() && size.isPresent());
        return new PoolModel(
                name.orElse(""),
                size.orElse(1),
                Annotations.number(annotation, "queue").orElse(DEFAULT_QUEUE),
                compilation.generatedName(actor, GeneratedNames.Role.POOL),
                Origin.of(actor, annotation));
    }

    private List<SubscriptionModel> subscriptions(AnnotationMirror annotation, Protocol protocol) {
        var found = new ArrayList<SubscriptionModel>();
        for (var value : Annotations.values(annotation, "value")) {
            if (!(value.getValue() instanceof TypeMirror type)) {
                types.markUnresolved();
                continue;
            }
            var name = types.read(type, actor).name();
            var origin = Origin.of(actor, annotation, value);
            var emitter = compilation
                    .classOf(type)
                    .filter(each ->
                            Annotations.has(each, KnownTypes.ACTOR) && Annotations.has(each, EventReader.EMITS));
            if (found.stream().anyMatch(each -> each.emitter().equals(name))) {
                found.add(SubscriptionModel.invalid(name, "it is listed twice", origin));
            } else if (emitter.isEmpty()) {
                found.add(SubscriptionModel.invalid(name, "it is not an @Actor with @Emits", origin));
            } else {
                found.add(subscription(emitter.get(), protocol, origin));
            }
        }
        return found;
    }

    private SubscriptionModel subscription(TypeElement emitter, Protocol protocol, Origin origin) {
        var listed = Annotations.values(actor, FollowerReader.IGNORES, "value").stream()
                .flatMap(each -> compilation.classIn(each).stream())
                .map(ClassName::get)
                .toList();
        var ignored = new LinkedHashSet<ClassName>();
        var unhandled = new ArrayList<ClassName>();
        for (var event : eventsOf(emitter)) {
            var hierarchy = TypeHierarchy.of(event);
            hierarchy.classes().forEach(types::recordUse);
            var covering = listed.stream().filter(hierarchy::contains).findFirst();
            covering.ifPresent(ignored::add);
            if (covering.isEmpty() && !handles(protocol, ClassName.get(event), hierarchy)) {
                unhandled.add(ClassName.get(event));
            }
        }
        return new SubscriptionModel(
                ClassName.get(emitter),
                GeneratedNames.name(emitter, GeneratedNames.Role.REF),
                Declarations.effectiveVisibility(emitter),
                "",
                List.copyOf(ignored),
                unhandled,
                origin);
    }

    /** The emitter's own rules report an invalid event type. */
    private List<TypeElement> eventsOf(TypeElement emitter) {
        types.recordUse(emitter);
        var expansion = Annotations.find(emitter, EventReader.EMITS)
                .flatMap(each -> Annotations.value(each, "value"))
                .flatMap(compilation::classIn)
                .map(SealedTypes::expand);
        types.markUnresolvedUnless(expansion.isPresent() && expansion.get().isResolved());
        return expansion.map(each -> each.leaves()).orElse(List.of());
    }

    private static boolean handles(Protocol protocol, ClassName event, TypeHierarchy hierarchy) {
        return protocol.messages().stream()
                .anyMatch(each -> each.name().equals(event)
                        || each.followed().stream().map(FollowedType::name).anyMatch(hierarchy::contains));
    }
}
