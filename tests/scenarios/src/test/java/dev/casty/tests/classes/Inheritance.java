package dev.casty.tests.classes;

import java.util.ArrayList;
import java.util.List;

/** Features that give the actor a superclass or an interface. Several of them make a hierarchy of several levels. */
final class Inheritance {
    private Inheritance() {}

    static void abstractBase(Part part) {
        part.moveToNewBase(false, "public abstract");
        Fields.any(part);
    }

    static void concreteBase(Part part) {
        var kind = part.variant("plain class", "actor", "durable actor");
        part.moveToNewBase(
                false,
                switch (kind) {
                    case "actor" -> "@Actor public";
                    case "durable actor" -> "@Actor @Durable public";
                    default -> "public";
                });
        Fields.any(part);
    }

    /** Moves {@code @Durable} from the actor to a superclass. */
    static void durableBase(Part part) {
        boolean isActor = part.variant("actor", "actor", "abstract class").equals("actor");
        boolean isInLibrary = part.variant("same package", "other package").equals("other package");
        part.moveToNewBase(isInLibrary, isActor ? "@Actor @Durable public" : "@Durable public abstract");
        part.actor().modifiers = "@Actor public final";
        Fields.any(part);
    }

    static void overriddenHandler(Part part) {
        part.moveToNewBase(false, "public abstract");
        Fields.any(part);
        part.message = "public " + part.message;
        part.signature = "@On public String change#(Change# message)";
        var annotation = part.variant("@On @Override", "@Override");
        part.actor().members.add(part.expand("""
            int calls#;
            %s public String change#(Change# message) {
                calls# += message.operation() == 0 ? 0 : 1;
                return super.change#(message) + " after " + calls#;
            }\
            """.formatted(annotation)));
    }

    static void defaultHandler(Part part) {
        part.moveToActor();
        var container = Container.of(part, List.class, ArrayList.class);
        part.field(Place.INITIALIZER, container.type(), "items#", container.create());
        part.member("@Override public " + container.type() + " items#() { return items#; }");
        Operations.addTo(part, container, "items#()");
        part.signature = "@On default String change#(Change# message)";
        part.actor().interfaces.add(part.expand("Role#"));
        var message = part.message;
        part.message = "";
        part.handlerWrapper = handler -> {
            var members = List.of(message, container.type() + " items#();", handler);
            part.type("Role#", Element.qualify(Layer.block("interface Role#", members), part.actor()));
            return "";
        };
    }

    static void hiddenField(Part part) {
        part.moveToNewBase(false, "public abstract");
        Fields.counter(part, "public ");
        var hiding = part.variant("long", "int", "transient long", "static final long", "static long");
        boolean isState = !hiding.contains(" ");
        part.actor().members.add(part.expand(hiding + " total# = 100;"));
        part.member("protected abstract long hiding#(int added);");
        part.actor()
                .members
                .add(part.expand("@Override protected long hiding#(int added) { return total# " + (isState ? "+=" : "+")
                        + " added; }"));
        part.operations("hiding#(n)");
        part.show("hiding#(0)");
    }
}
