package dev.casty.processor.generate;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.generate.output.GeneratedFile.Resource;
import dev.casty.processor.generate.state.Detection;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.BehaviorState;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.type.TypeShape;
import dev.casty.processor.model.type.TypeShape.Custom;
import dev.casty.processor.model.type.TypeShape.Enumeration;
import dev.casty.processor.model.type.TypeShape.Product;
import dev.casty.processor.model.type.TypeShape.Sum;
import java.util.TreeMap;

/**
 * Generates the human-readable description of an actor's serialized state and messages in {@code META-INF/casty}. The
 * lines have a stable order, so that two versions can be diffed.
 */
final class SchemaDescriptionWriter {
    private final ActorModel actor;
    private final StringBuilder text = new StringBuilder();

    private SchemaDescriptionWriter(ActorModel actor) {
        this.actor = actor;
    }

    static Resource write(ActorModel actor) {
        var writer = new SchemaDescriptionWriter(actor);
        var name = actor.name().reflectionName();
        writer.line(0, "actor " + name);
        writer.state();
        writer.messages();
        writer.exceptions();
        writer.types();
        return new Resource(actor.declaration(), "casty/" + name + ".schema", writer.text.toString());
    }

    /** Describes the persisted fields and their change detection; empty if the actor is not durable. */
    static String writeState(ActorModel actor) {
        var writer = new SchemaDescriptionWriter(actor);
        writer.state();
        return writer.text.toString();
    }

    private void line(int depth, String line) {
        text.append("  ".repeat(depth)).append(line).append('\n');
    }

    // state of "demo.Cart"
    //   items: java.util.Map<java.lang.String, demo.Line>, records its own edits
    //   pieces as "quantity": int, compared by its bits
    //   behaviour CheckedOut
    //     at: java.time.Instant
    private void state() {
        if (!(actor.durability() instanceof Durable durable)) {
            return;
        }
        line(0, "state of \"" + durable.stableName() + "\"");
        if (durable.version() > 1) {
            line(1, "version " + durable.version());
        }
        durable.migrations()
                .forEach(each -> line(
                        1,
                        "migration from version " + each.from() + ": "
                                + each.method().name() + "()"));
        if (durable.isCustom()) {
            var save = durable.saves().get(0);
            line(1, save.name() + "(): " + save.returnType() + ", " + Detection.ENCODING.label());
        }
        for (var each : durable.persisted()) {
            line(1, field(each) + ", " + Detection.describe(actor.types(), each));
        }
        durable.behaviors().forEach(this::behavior);
    }

    private void behavior(BehaviorState behavior) {
        line(1, "behaviour " + called(behavior.declaration().name().simpleName(), behavior.stableName()));
        behavior.restoredFields().forEach(each -> line(2, field(each)));
    }

    private static String field(Field field) {
        return called(field.name(), field.stableName()) + ": " + field.type();
    }

    private static String called(String name, String stableName) {
        return name.equals(stableName) ? name : name + " as \"" + stableName + "\"";
    }

    // messages
    //   "demo.Cart$Add": demo.Cart.Add
    //     reply: int
    private void messages() {
        line(0, "messages");
        for (var each : actor.protocol().messages()) {
            for (var type : each.types()) {
                line(1, "\"" + each.stableName() + "\": " + type + local(each.label(), type));
            }
            if (!each.reply().equals(TypeName.VOID)) {
                line(2, "reply: " + each.reply() + local("the reply to " + each.label(), each.reply()));
            }
        }
    }

    // exceptions
    //   "demo.OutOfStock"
    //     item: java.lang.String
    private void exceptions() {
        if (!actor.exceptions().isEmpty()) {
            line(0, "exceptions");
        }
        for (var each : actor.exceptions()) {
            line(1, "\"" + each.stableName() + "\"");
            each.parts().forEach(part -> line(2, part.name() + ": " + part.type() + local(part.name(), part.type())));
        }
    }

    private String local(String what, TypeName type) {
        return actor.serializability().problems(what, type).stream()
                .findFirst()
                .map(each -> ", stays on its machine: " + each.reason() + " (" + each.path() + ")")
                .orElse("");
    }

    // types
    //   record demo.Line
    //     sku: java.lang.String
    //   sealed demo.Shape
    //     Circle: demo.Shape.Circle
    private void types() {
        line(0, "types");
        var sorted = new TreeMap<String, TypeShape>();
        actor.types().shapes().forEach((type, shape) -> sorted.put(type.toString(), shape));
        sorted.forEach(this::type);
    }

    private void type(String name, TypeShape shape) {
        switch (shape) {
            case Product(var components) -> {
                line(1, "record " + name);
                components.forEach(each -> line(2, called(each.name(), each.stableName()) + ": " + each.type()));
            }
            case Enumeration(var constants) -> {
                line(1, "enum " + name);
                constants.forEach(each -> line(2, called(each.name(), each.stableName())));
            }
            case Sum(var alternatives, var _) -> {
                line(1, "sealed " + name);
                alternatives.forEach(each -> line(2, each.stableName() + ": " + each.type()));
            }
            case Custom custom -> line(1, name + ", encoded by " + custom.codec());
            default -> {}
        }
    }
}
