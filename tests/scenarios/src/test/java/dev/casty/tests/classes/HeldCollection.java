package dev.casty.tests.classes;

import java.util.List;

/**
 * The field {@code items#}, whose collection is usually too large to be written whole, and the operations that every
 * kind of {@link Holder} has in common.
 */
record HeldCollection(Part part, Container container, Handle handle) {

    static HeldCollection declare(Part part, Handle.Kind widest) {
        var container = Container.large(part);
        var type = container.type();
        part.field(Place.INITIALIZER, type, "items#", container.create());
        part.member("static " + type + " initial#(int first) { " + type + " all = " + container.create()
                + "; for (int n = first; n < first + 4; n++) " + container.add("all") + " return all; }");
        return new HeldCollection(part, container, Handle.choose(part, container, widest));
    }

    /** Returns an expression that creates a collection. */
    String create() {
        return container.create(part.oneOf(List.of("initial#(n)", "initial#(n)", "initial#(n)", "items#", "")));
    }

    /** Returns the statements that give the holder a handle of a collection. */
    String give(Holder holder, String collection) {
        return holder.hold().apply(handle.of().apply(collection));
    }

    void write(Route route, Holder holder) {
        var statements = route.write(this, holder);
        var atStart = part.expand("{ int n = 5; " + statements + " }");
        if (route.isInHandler()) {
            changeField(holder.release(), List.of(statements, statements));
        } else if (route == Route.ON_START) {
            part.layer().startStatements.add(atStart);
        } else {
            part.layer().constructorStatements.add(atStart);
        }
        if (route.allowsReplacing()) {
            changeField(holder.release(), List.of(give(holder, "items#"), "items# = " + create() + ";"));
            part.release = holder.release();
        }
        finish(holder.operations(), holder.release());
    }

    /** Adds the operations that modify the collection, through the holder and through the field. */
    void finish(List<String> uses, String release) {
        part.operations(uses);
        changeField(release, Operations.choose(part, container, "items#"));
        part.show(container.show("items#"));
        if (part.oneIn(2) && (part.survivesRefusal || !part.release.isEmpty())) {
            addRefusal();
        }
    }

    private void addRefusal() {
        var modify = container.add("items#");
        var replace = "items# = " + create() + ";";
        part.refuseAfter(
                part.release.isEmpty() ? modify : "if (n % 3 > 0) { " + modify + " } if (n % 2 > 0) " + replace);
        part.survivesRefusal &= handle.kind() != Handle.Kind.ITERATOR;
    }

    private void changeField(String release, List<String> operations) {
        for (var each : operations) {
            part.operations(handle.kind() == Handle.Kind.ITERATOR ? release + " " + Part.asStatement(each) : each);
        }
    }
}
