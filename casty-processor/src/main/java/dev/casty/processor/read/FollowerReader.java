package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.EventModel.Follower;
import dev.casty.processor.model.EventModel.KeySource;
import dev.casty.processor.model.EventModel.Route;
import dev.casty.processor.model.EventModel.UnusedComponent;
import dev.casty.processor.model.FollowedType;
import dev.casty.processor.model.declaration.Constructor;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.type.TypeShape;
import dev.casty.processor.model.type.TypeShape.Component;
import dev.casty.processor.model.type.TypeTable;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.Suppressions;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.type.TypeReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

/**
 * Reads the followers of an emitter, and matches their handlers and keys with its events.
 *
 * @param table the emitter's types
 * @param constructors the emitter's constructors
 * @param actors reads a follower without its own followers, which may include the emitter
 */
record FollowerReader(
        Compilation compilation,
        TypeReader types,
        TypeElement emitter,
        TypeTable table,
        List<Constructor> constructors,
        Function<TypeElement, ActorModel> actors) {
    static final ClassName IGNORES = KnownTypes.annotation("Ignores");
    private static final String UNUSED_COMPONENT = "CASTY-0747";

    List<Follower> read(AnnotationMirror emits, List<TypeElement> events) {
        var followers = new ArrayList<Follower>();
        for (var value : Annotations.values(emits, "to")) {
            if (!(value.getValue() instanceof TypeMirror type)) {
                types.markUnresolved();
                continue;
            }
            var name = types.read(type, emitter).name();
            var origin = Origin.of(emitter, emits, value);
            var element = compilation.classOf(type).filter(each -> Annotations.has(each, KnownTypes.ACTOR));
            var problem = followers.stream().anyMatch(each -> each.name().equals(name))
                    ? "it is listed twice"
                    : element.map(this::problem).orElse("it is not an @Actor");
            followers.add(
                    problem.isEmpty()
                            ? follower(element.orElseThrow(), origin, events)
                            : new Follower(name, "", name, origin, problem, List.of(), List.of()));
        }
        return followers;
    }

    private String problem(TypeElement follower) {
        if (!Annotations.has(follower, KeyReader.KEYED)) {
            return "it is not @Keyed, so an event can't name the instance that gets it";
        }
        return compilation.isTypeVisible(follower, emitter) ? "" : "it is not accessible from the emitter's package";
    }

    private Follower follower(TypeElement type, Origin origin, List<TypeElement> events) {
        var follower = actors.apply(type);
        types.markUnresolvedUnless(follower.resolved());
        var routes = new ArrayList<Route>();
        var unhandled = new ArrayList<ClassName>();
        for (var event : events) {
            var name = ClassName.get(event);
            var hierarchy = TypeHierarchy.of(event);
            if (!ignores(type, hierarchy)) {
                message(follower, name, hierarchy)
                        .ifPresentOrElse(
                                message -> routes.add(route(follower, event, message)), () -> unhandled.add(name));
            }
        }
        return new Follower(
                ClassName.get(type), follower.stableName(), follower.refClass(), origin, "", routes, unhandled);
    }

    private boolean ignores(TypeElement follower, TypeHierarchy event) {
        return Annotations.values(follower, IGNORES, "value").stream()
                .flatMap(each -> compilation.classIn(each).stream())
                .anyMatch(each -> event.contains(ClassName.get(each)));
    }

    /** A handler for the event's own class takes precedence over one for {@code Emitted}. */
    private static Optional<TypeName> message(ActorModel follower, ClassName event, TypeHierarchy hierarchy) {
        var accepted = follower.protocol().messages().stream()
                .flatMap(each -> each.types().stream())
                .toList();
        return accepted.contains(event)
                ? Optional.of(event)
                : accepted.stream()
                        .filter(each -> each instanceof ParameterizedTypeName generic
                                && generic.rawType().equals(FollowedType.EMITTED)
                                && generic.typeArguments().getFirst() instanceof ClassName content
                                && hierarchy.contains(content)
                                && follower.serializability().isSerializable(each))
                        .findFirst();
    }

    private Route route(ActorModel follower, TypeElement type, TypeName message) {
        var event = ClassName.get(type);
        var parts = keyOf(follower.constructors());
        boolean isSuppressed =
                Suppressions.covers(emitter, UNUSED_COMPONENT) || Suppressions.covers(type, UNUSED_COMPONENT);
        return new Route(
                event,
                message,
                parts.stream().map(part -> source(event, part)).toList(),
                isSuppressed
                        ? List.of()
                        : parts.stream().flatMap(part -> unused(event, part)).toList());
    }

    /** A stable name comes last, because existing programs rely on the emitter's key in that case. */
    private KeySource source(ClassName event, Parameter part) {
        return component(event, part, Component::name)
                .or(() -> emitterKey(part))
                .or(() -> component(event, part, Component::stableName))
                .orElseGet(() -> new KeySource.Missing(part.name(), part.type()));
    }

    private Stream<UnusedComponent> unused(ClassName event, Parameter part) {
        var source = source(event, part);
        return components(event)
                .filter(each ->
                        each.name().equals(part.name()) || each.stableName().equals(part.name()))
                .filter(each -> !(source instanceof KeySource.Component used
                        && used.name().equals(each.name())))
                .map(each -> new UnusedComponent(each, part, source));
    }

    private static List<Parameter> keyOf(List<Constructor> constructors) {
        return constructors.isEmpty() ? List.of() : constructors.getFirst().arguments();
    }

    private Stream<Component> components(ClassName event) {
        return table.shape(event) instanceof TypeShape.Product(var components) ? components.stream() : Stream.empty();
    }

    private Optional<KeySource> component(ClassName event, Parameter part, Function<Component, String> naming) {
        return components(event)
                .filter(each -> matches(part, naming.apply(each), each.type()))
                .findFirst()
                .map(each -> new KeySource.Component(
                        each.name(), each.stableName(), table.accessor(event, each), each.type()));
    }

    private Optional<KeySource> emitterKey(Parameter part) {
        var own = Annotations.has(emitter, KeyReader.KEYED) ? keyOf(constructors) : List.<Parameter>of();
        return IntStream.range(0, own.size())
                .filter(index ->
                        matches(part, own.get(index).name(), own.get(index).type()))
                .<KeySource>mapToObj(KeySource.EmitterKey::new)
                .findFirst();
    }

    private static boolean matches(Parameter part, String name, TypeName type) {
        return part.name().equals(name) && part.type().equals(type);
    }
}
