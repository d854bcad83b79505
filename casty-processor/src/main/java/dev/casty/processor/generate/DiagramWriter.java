package dev.casty.processor.generate;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.WildcardTypeName;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.BehaviorModel;
import dev.casty.processor.model.BehaviorModel.Unhandled;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.Message;
import dev.casty.processor.model.UnionModel;
import dev.casty.processor.model.UnionModel.ActorMember;
import dev.casty.processor.model.UnionModel.NestedUnion;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.TypeShape;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates a Mermaid class diagram of a compilation's actors, with their messages, replies and behaviors. Arrows are
 * inferred from the ref types in an actor's constructors, messages and state.
 */
public final class DiagramWriter {
    private final List<ActorModel> actors;
    private final List<UnionModel> unions;
    /** Maps each ref class to the diagram id of its actor or union. */
    private final Map<TypeName, String> refs = new HashMap<>();

    private final StringBuilder text = new StringBuilder();

    private DiagramWriter(Collection<ActorModel> actors, Collection<UnionModel> unions) {
        this.actors = actors.stream()
                .sorted(Comparator.comparing(each -> each.declaration().name()))
                .toList();
        this.unions = unions.stream()
                .sorted(Comparator.comparing(each -> each.declaration().name()))
                .toList();
        this.actors.forEach(each -> refs.putIfAbsent(each.refClass(), id(each.name())));
        this.unions.forEach(each ->
                refs.putIfAbsent(each.ref().name(), id(each.declaration().name())));
    }

    /** Returns the diagram, or an empty string if there is nothing to draw. */
    public static String write(Collection<ActorModel> actors, Collection<UnionModel> unions) {
        var writer = new DiagramWriter(actors, unions);
        if (actors.isEmpty() && unions.isEmpty()) {
            return "";
        }
        writer.line(0, "classDiagram");
        writer.line(1, "direction LR");
        writer.actors.forEach(writer::actor);
        writer.unions.forEach(writer::union);
        return writer.text.toString();
    }

    private void line(int depth, String line) {
        text.append("    ".repeat(depth)).append(line).append('\n');
    }

    private static String id(ClassName name) {
        return String.join("_", name.simpleNames());
    }

    // class Shop_Cart["Shop.Cart"]
    private static String head(ClassName name) {
        return "class " + id(name) + (name.simpleNames().size() > 1 ? "[\"" + TypeNames.of(name) + "\"]" : "");
    }

    // class Cart {
    //     Add()
    //     GetTotal() Double
    // }
    // Cart --> Logger
    private void actor(ActorModel actor) {
        var name = actor.name();
        box(
                name,
                actor.protocol().messages().stream().map(DiagramWriter::message).toList());
        actor.behaviors().forEach(each -> behavior(each, actor));
        var known = new TreeSet<String>();
        sources(actor).forEach(each -> refsIn(each, actor, new HashSet<>(), known));
        known.remove(id(name));
        known.forEach(each -> line(1, id(name) + " --> " + each));
    }

    private void box(ClassName name, List<String> members) {
        line(1, head(name) + (members.isEmpty() ? "" : " {"));
        members.forEach(each -> line(2, each));
        if (!members.isEmpty()) {
            line(1, "}");
        }
    }

    // class Cart_CheckedOut["Cart.CheckedOut"] {
    //     GetTotal() Double
    // }
    // Cart .. Cart_CheckedOut : may become
    private void behavior(BehaviorModel behavior, ActorModel actor) {
        var name = behavior.declaration().name();
        var taken = behavior.cases().stream()
                .filter(each -> !(each.choice() instanceof Unhandled))
                .map(each -> message(each.message()))
                .toList();
        // Omit the messages of a behavior that handles all of them.
        box(name, taken.size() == actor.protocol().messages().size() ? List.of() : taken);
        line(1, id(actor.name()) + " .. " + id(name) + " : may become");
    }

    /** Mermaid writes type arguments between tildes. */
    private static String message(Message message) {
        var reply = message.reply().equals(TypeName.VOID) ? "" : " " + TypeNames.of(message.reply());
        return (message.name().simpleName() + "()" + reply).replace('<', '~').replace('>', '~');
    }

    /** Returns the types through which an actor can obtain refs: constructor parameters, messages and state. */
    private static Stream<TypeName> sources(ActorModel actor) {
        var arguments = actor.usableConstructors().stream()
                .flatMap(each -> each.parameters().stream())
                .map(Parameter::type);
        var messages = actor.protocol().messages().stream().map(Message::type);
        var state = actor.durability() instanceof Durable durable
                ? durable.persisted().stream().map(Field::type)
                : Stream.<TypeName>of();
        return Stream.of(arguments, messages, state).flatMap(Function.identity());
    }

    private void refsIn(TypeName type, ActorModel actor, Set<TypeName> seen, Set<String> found) {
        if (!seen.add(type)) {
            return;
        }
        var known = refs.get(type);
        if (known != null) {
            found.add(known);
            return;
        }
        switch (type) {
            case ParameterizedTypeName generic
            when generic.rawType().equals(RuntimeTypes.RECIPIENT) ->
                found.addAll(receivers(generic.typeArguments().get(0)));
            case ParameterizedTypeName generic ->
                generic.typeArguments().forEach(each -> refsIn(each, actor, seen, found));
            case ArrayTypeName array -> refsIn(array.componentType(), actor, seen, found);
            case WildcardTypeName wildcard -> refsIn(wildcard.upperBounds().get(0), actor, seen, found);
            default -> {}
        }
        switch (actor.types().shape(type)) {
            case TypeShape.Product(var components) ->
                components.forEach(each -> refsIn(each.type(), actor, seen, found));
            case TypeShape.Sum(var alternatives, var _) ->
                alternatives.forEach(each -> refsIn(each.type(), actor, seen, found));
            default -> {}
        }
    }

    /** Returns the ids of the actors that accept a message. */
    private Set<String> receivers(TypeName message) {
        return actors.stream()
                .filter(each -> each.protocol().contains(message))
                .map(each -> id(each.declaration().name()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    // class Observer {
    //     <<union>>
    // }
    // Observer --> Logger
    private void union(UnionModel union) {
        var name = union.declaration().name();
        box(name, List.of("<<union>>"));
        for (var member : union.members()) {
            switch (member) {
                case ActorMember one ->
                    line(1, id(name) + " --> " + id(one.actor().declaration().name()));
                case NestedUnion one ->
                    line(1, id(name) + " --> " + id(one.union().declaration().name()));
                default -> {}
            }
        }
    }
}
