package dev.casty.tests.classes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SequencedCollection;
import java.util.function.UnaryOperator;

/**
 * The object through which a {@link Holder} modifies a collection: the collection itself, a view or an iterator. It
 * comes with the static method {@code modify#(held, n)}.
 *
 * @param of turns an expression for the collection into one for the handle
 */
record Handle(Kind kind, String type, UnaryOperator<String> of) {
    /** Which handles a holder accepts. Each constant includes those before it. */
    enum Kind {
        COLLECTION,
        VIEW,
        /** A change through the field invalidates it, so that change must release the holder. */
        ITERATOR
    }

    static Handle choose(Part part, Container container, Kind widest) {
        var kind = part.oneIn(2) ? Kind.COLLECTION : part.oneOf(List.of(Kind.values()));
        if (kind.compareTo(widest) > 0 || kind == Kind.COLLECTION) {
            return whole(part, container, Kind.COLLECTION, each -> each);
        }
        return kind == Kind.ITERATOR && container.isOrdered() ? iterator(part, container) : view(part, container);
    }

    private static Handle view(Part part, Container container) {
        if (container.is(Map.class) && part.oneIn(2)) {
            var method = part.variant("keySet", "values", "entrySet");
            declare(part, "Collection<?>", "held.removeIf(e -> " + Operations.TEST + ");");
            return new Handle(Kind.VIEW, "Collection<?>", each -> "(" + each + ")." + method + "()");
        }
        if (container.is(SequencedCollection.class)) {
            var method = part.variant("reversed");
            return whole(part, container, Kind.VIEW, each -> "(" + each + ")." + method + "()");
        }
        var declared = container.declared().getSimpleName();
        if (declared.equals("Queue")) {
            return whole(part, container, Kind.COLLECTION, each -> each);
        }
        var method = part.variant("synchronized" + declared);
        return whole(part, container, Kind.VIEW, each -> "Collections." + method + "(" + each + ")");
    }

    private static Handle iterator(Part part, Container container) {
        if (container.is(List.class)) {
            var method = part.variant("listIterator");
            var type = "ListIterator<" + container.element().type() + ">";
            var value = container.element().value();
            declare(
                    part,
                    type,
                    "if (held.hasNext()) { held.next(); held.set(" + value + "); } else held.add(" + value + ");");
            return new Handle(Kind.ITERATOR, type, each -> "(" + each + ")." + method + "()");
        }
        var method = (container.is(Map.class) ? "entrySet()." : "") + part.variant("iterator");
        declare(part, "Iterator<?>", "if (held.hasNext()) { held.next(); held.remove(); }");
        return new Handle(Kind.ITERATOR, "Iterator<?>", each -> "(" + each + ")." + method + "()");
    }

    /** Returns a handle that has the collection's own type. */
    private static Handle whole(Part part, Container container, Kind kind, UnaryOperator<String> of) {
        var cases = new ArrayList<String>();
        // The views of the JDK don't all support the same operations, but each can add an element.
        for (var each : kind == Kind.VIEW ? List.<String>of() : Operations.choose(part, container, "held")) {
            var statement = Part.asStatement(each);
            cases.add("case " + cases.size() + " -> { " + statement + " }");
        }
        cases.add("default -> { " + container.add("held") + " }");
        declare(part, container.type(), Layer.block("switch (n % 7)", cases));
        return new Handle(kind, container.type(), of);
    }

    private static void declare(Part part, String type, String body) {
        part.member(Layer.block("static void modify#(" + type + " held, int n)", List.of(body)));
    }
}
