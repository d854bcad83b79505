package dev.casty.tests.classes;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Features with a behavior. The actor's own handler enters the behavior, and the part's operations belong to the
 * behavior's handler.
 */
final class Behaviors {
    private Behaviors() {}

    static void withFields(Part part) {
        part.addContext();
        boolean isInner = part.variant("inner", "static").equals("inner");
        var container = Container.usual(part);
        var members = fields(container, Place.CONSTRUCTOR.modifier(part));
        if (isInner) {
            Fields.counter(part, "");
        }
        var create = "new Busy#(n, " + container.create() + ")";
        part.operations(
                "ctx.replace(new Busy#(n, " + container.create("held#") + "));",
                "ctx.replace(new Busy#(count# + 1, held#));",
                "if (n < 3) ctx.become(" + create + ");");
        write(part, container, isInner ? "final class Busy#" : "static final class Busy#", members, create);
    }

    static void irregular(Part part) {
        part.addContext();
        var kind = part.variant(
                "anonymous subclass",
                "named subclass",
                "field without parameter",
                "collection of the actor",
                "constructor changes its argument",
                "comparator");
        var container =
                kind.equals("comparator") ? Container.of(part, Set.class, TreeSet.class) : Container.usual(part);
        var members = fields(container, "");
        var arguments = "(n, " + container.create() + ")";
        var create = "new Busy#" + arguments;
        var label = "@Override String label() { return \"special\"; }";
        members.add("String label() { return \"regular\"; }");
        part.show("label()");
        switch (kind) {
            case "anonymous subclass" -> create += " { " + label + " }";
            case "named subclass" -> {
                var constructor = "Special#(int count#, " + container.type() + " held#) { super(count#, held#); }";
                part.member(Layer.block("final class Special# extends Busy#", List.of(constructor, label)));
                create = "new Special#" + arguments;
            }
            case "field without parameter" -> {
                members.add("int extra#;");
                part.operations("extra# += n");
                part.show("extra#");
            }
            case "collection of the actor" -> {
                Aliases.declareItems(part, container);
                Operations.addTo(part, container, "items#");
                create = "new Busy#(n, items#)";
            }
            case "constructor changes its argument" ->
                members.replaceAll(each -> each.replace("this.count# = count#;", "this.count# = count# + 1;"));
            default -> create = "new Busy#(n, " + container.create("Comparator.reverseOrder()") + ")";
        }
        write(part, container, "class Busy#", members, create);
    }

    private static List<String> fields(Container container, String modifier) {
        return new ArrayList<>(List.of(
                "int count#;",
                modifier + container.type() + " held#;",
                "Busy#(int count#, " + container.type() + " held#) { this.count# = count#; this.held# = held#; }"));
    }

    private static void write(Part part, Container container, String header, List<String> members, String create) {
        Operations.addTo(part, container, "held#");
        part.operations("count# += n", "ctx.unbecome();", "ctx.unbecome();");
        part.show("count#");
        part.member("""
            %s {
                int n = message.n();
                if (message.operation() > 0) ctx.become(%s);
                if (message.fails()) throw new IllegalStateException("%s");
                return "idle";
            }\
            """.formatted(part.signature, create, Command.FAILURE));
        part.handlerWrapper = handler -> {
            members.add(handler);
            return Layer.block(header + " implements Behavior", members);
        };
    }
}
