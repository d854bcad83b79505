package dev.casty.tests.classes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Features in which other objects modify the actor's collection. Those objects hold nothing but references, because
 * transient state is lost by design.
 */
final class Helpers {
    private Helpers() {}

    static void withCollection(Part part) {
        var kind = part.variant("constructor", "constructor", "record", "getter", "same local");
        var place = kind.equals("same local") ? Place.CONSTRUCTOR : Place.choose(part, Place.values());
        var container = Container.usual(part);
        var type = container.type();
        var change = "void change(int n) { " + container.add("target") + " }";
        var show = "String show() { return \"\" + " + container.show("target") + "; }";
        part.member(
                kind.equals("record")
                        ? Layer.block("record Helper#(" + type + " target)", List.of(change, show))
                        : Layer.block(
                                "static final class Helper#",
                                List.of(
                                        "private final " + type + " target;",
                                        "Helper#(" + type + " target) { this.target = target; }",
                                        change,
                                        show)));
        if (kind.equals("same local")) {
            part.member("~" + type + " items#;\n~transient Helper# helper#;");
            part.layer()
                    .constructorStatements
                    .add(part.expand(type + " local# = " + container.create()
                            + "; items# = local#; helper# = new Helper#(local#);"));
        } else {
            Aliases.declareItems(part, container);
            if (kind.equals("getter")) {
                part.member(type + " items#() { return items#; }");
            }
            var argument = kind.equals("getter") ? "items#()" : "items#";
            part.field(place, "transient Helper#", "helper#", "new Helper#(" + argument + ")");
        }
        useHelper(part, container);
    }

    static void withActor(Part part) {
        var place = Place.choose(part, Place.values());
        var kind = part.variant("inner class", "holds the actor", "takes the field from the actor");
        var container = Container.usual(part);
        Aliases.declareItems(part, container);
        var owner = part.layer().asOwner();
        var members = new ArrayList<String>();
        var target = switch (kind) {
            case "inner class" -> "items#";
            case "holds the actor" -> {
                members.add("private final " + owner + " owner;");
                members.add("Helper#(" + owner + " owner) { this.owner = owner; }");
                yield "owner.items#";
            }
            default -> {
                members.add("private final " + container.type() + " target;");
                members.add("Helper#(" + owner + " owner) { target = owner.items#; }");
                yield "target";
            }
        };
        members.add("void change(int n) { " + container.add(target) + " }");
        members.add("String show() { return \"\" + " + container.show(target) + "; }");
        boolean isInner = kind.equals("inner class");
        var source = Layer.block("final class Helper#", members);
        if (isInner) {
            part.member(source);
        } else {
            part.type("Helper#", Element.qualify(source, part.layer()));
        }
        part.field(place, "transient Helper#", "helper#", isInner ? "new Helper#()" : "new Helper#(this)");
        useHelper(part, container);
    }

    static void function(Part part) {
        var place = Place.choose(part, Place.values());
        var kind = part.variant("method reference", "method reference", "lambda", "captured local");
        var container = Container.usual(part);
        Aliases.declareItems(part, container);
        Operations.addTo(part, container, "items#");
        var element = container.element();
        if (kind.equals("method reference") && container.is(Map.class)) {
            var type = "transient BiConsumer<" + container.key().type() + ", " + element.type() + ">";
            part.field(place, type, "function#", "items#::put");
            part.operations("function#.accept(" + container.key().value() + ", " + element.value() + ");");
        } else if (kind.equals("method reference")) {
            part.field(place, "transient Consumer<" + element.type() + ">", "function#", "items#::add");
            part.operations("function#.accept(" + element.value() + ");");
        } else {
            var target = kind.equals("lambda") ? "items#" : "local";
            var local = kind.equals("lambda") ? "" : "var local = items#; ";
            part.member("IntConsumer adder#() { " + local + "return n -> { " + container.add(target) + " }; }");
            part.field(place, "transient IntConsumer", "function#", "adder#()");
            part.operations("function#.accept(n);");
        }
    }

    /** Lends the collection to a method that doesn't keep it. */
    static void staticMethod(Part part) {
        var container = Container.usual(part);
        Aliases.declareItems(part, container);
        part.member("static void addTo#(" + container.type() + " target, int n) { " + container.add("target") + " }");
        part.operations("addTo#(items#, n);");
        Operations.addTo(part, container, "items#");
    }

    private static void useHelper(Part part, Container container) {
        Operations.addTo(part, container, "items#");
        part.operations("helper#.change(n);", "helper#.change(n + 1);");
        part.show("helper#.show()");
    }
}
