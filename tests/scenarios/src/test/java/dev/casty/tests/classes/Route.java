package dev.casty.tests.classes;

import java.util.Arrays;
import java.util.List;

/** How a {@link Holder} gets the collection that is assigned to the field. */
enum Route {
    LOCAL_ASSIGNED_FIRST,
    LOCAL_HELD_FIRST,
    READ_AFTER_NEW,
    CHAINED_TO_HOLDER,
    CHAINED_TO_FIELD,
    /** One branch assigns a {@code new} straight to the field, and the other a local variable. */
    CONDITIONAL,
    GETTER,
    ASSIGNED_BY_METHOD,
    READ_BY_METHOD,
    CREATED_BY_OTHER_CLASS,
    ASSIGNED_BY_OTHER_CLASS,
    READ_BY_OTHER_CLASS,
    /** Handlers may replace the collection later. */
    CONSTRUCTOR,
    /** No handler replaces the collection, so the holder that each new instance sets up must keep working. */
    CONSTRUCTOR_FOR_GOOD,
    /** Like {@link #CONSTRUCTOR_FOR_GOOD}, after recovery. */
    ON_START;

    static final List<Route> ALL = List.of(values());

    static final List<Route> IN_HANDLERS =
            Arrays.stream(values()).filter(Route::isInHandler).toList();

    /** Call this before the part adds members, because it may move the part to another class. */
    static Route choose(Part part, List<Route> routes) {
        var route = valueOf(part.variant(routes.stream().map(Route::name).toArray(String[]::new)));
        if (route == ON_START) {
            part.moveToStartHook();
        } else if (!route.isInHandler()) {
            // Casty trusts a constructor without source, which that of a precompiled superclass would be.
            part.moveToActor();
        }
        return route;
    }

    boolean isInHandler() {
        return compareTo(CONSTRUCTOR) < 0;
    }

    /** Whether handlers may replace the collection, in which case no restart can preserve the holder. */
    boolean allowsReplacing() {
        return this != CONSTRUCTOR_FOR_GOOD && this != ON_START;
    }

    /** Returns the statements of this route, and declares what they need. */
    String write(HeldCollection held, Holder holder) {
        var part = held.part();
        var type = held.container().type();
        var fresh = held.create();
        var assign = "items# = " + fresh + "; ";
        var local = type + " local = " + fresh + "; ";
        return switch (this) {
            case LOCAL_ASSIGNED_FIRST -> local + "items# = local; " + held.give(holder, "local");
            case LOCAL_HELD_FIRST -> local + held.give(holder, "local") + " items# = local;";
            case READ_AFTER_NEW -> assign + held.give(holder, "items#");
            case CHAINED_TO_HOLDER -> held.give(holder, "items# = " + fresh);
            case CHAINED_TO_FIELD -> type + " local; items# = local = " + fresh + "; " + held.give(holder, "local");
            case CONDITIONAL -> local + "items# = n > 1 ? local : " + fresh + "; " + held.give(holder, "local");
            case GETTER -> {
                part.member(type + " items#() { return items#; }");
                yield assign + held.give(holder, "items#()");
            }
            case ASSIGNED_BY_METHOD -> {
                part.member(type + " renew#(int n) { " + assign + "return items#; }");
                yield held.give(holder, "renew#(n)");
            }
            case READ_BY_METHOD -> {
                var context = part.hasContext() ? ", " + Part.CONTEXT : "";
                part.member("void share#(int n" + context + ") { " + held.give(holder, "items#") + " }");
                yield assign + (part.hasContext() ? "share#(n, ctx);" : "share#(n);");
            }
            case CREATED_BY_OTHER_CLASS -> {
                otherClass(part, "final " + type + " target; Other#(" + type + " target) { this.target = target; }");
                yield "var other = new Other#(" + fresh + "); items# = other.target; "
                        + held.give(holder, "other.target");
            }
            case ASSIGNED_BY_OTHER_CLASS -> {
                var copy = held.container().create("contents");
                otherClass(
                        part,
                        "static " + type + " renew(" + part.layer().asOwner() + " owner, " + type + " contents) { "
                                + type + " local = " + copy + "; owner.items# = local; return local; }");
                yield held.give(holder, "Other#.renew(this, initial#(n))");
            }
            case READ_BY_OTHER_CLASS -> {
                otherClass(
                        part,
                        "static " + type + " read(" + part.layer().asOwner() + " owner) { return owner.items#; }");
                yield assign + held.give(holder, "Other#.read(this)");
            }
            case CONSTRUCTOR, CONSTRUCTOR_FOR_GOOD ->
                part.variant("field", "local").equals("field")
                        ? assign + held.give(holder, "items#")
                        : local + "items# = local; " + held.give(holder, "local");
            case ON_START -> held.give(holder, "items#");
        };
    }

    private static void otherClass(Part part, String body) {
        if (part.variant("nested", "top-level").equals("nested")) {
            part.member(Layer.block("static final class Other#", List.of(body)));
        } else {
            part.type("Other#", Element.qualify(Layer.block("final class Other#", List.of(body)), part.layer()));
        }
    }
}
