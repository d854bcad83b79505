package dev.casty.tests.classes;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Features in which a handler or a callback modifies a persisted collection without going through its field. Unless
 * each new instance sets the holder up again, it is released after a restart, which gives the field a new collection.
 */
final class Holders {
    /** How many operations of a part use the holder, so that most holders are used before the next restart. */
    private static final int USES = 4;

    private Holders() {}

    static void lambda(Part part) {
        switch (part.variant("pipeToSelf", "pipeToSelf", "dependent stage", "listener")) {
            case "pipeToSelf" -> {
                part.addContext();
                part.leavesWork = true;
                callbacks(part, "ctx.pipeToSelf(future, (self, m) -> modify#(held, m), (self, failure) -> {});");
            }
            case "dependent stage" -> callbacks(part, "future.thenAccept(m -> modify#(held, m));");
            default -> listener(part);
        }
    }

    static void message(Part part) {
        switch (part.variant("to itself", "from the caller", "between two actors")) {
            case "to itself" -> toItself(part);
            case "from the caller" -> fromCaller(part);
            default -> betweenActors(part);
        }
    }

    static void staticField(Part part) {
        var route = Route.choose(part, Route.ALL);
        var held = HeldCollection.declare(part, widest(route));
        var type = held.handle().type();
        Holder holder;
        if (part.variant("own field", "own field", "registry").equals("own field")) {
            part.member("static " + type + " shared#;");
            holder = new Holder(
                    each -> "shared# = " + each + ";",
                    "shared# = null;",
                    uses(held, route.allowsReplacing(), "shared#"));
        } else {
            part.member(
                    "static final class Registry# { static final Map<String, " + type + "> ALL = new HashMap<>(); }");
            holder = new Holder(
                    each -> "Registry#.ALL.put(\"items\", " + each + ");",
                    "Registry#.ALL.clear();",
                    uses(held, route.allowsReplacing(), "Registry#.ALL.get(\"items\")"));
        }
        held.write(route, holder);
    }

    static void record(Part part) {
        var kind = part.variant("persisted", "in a persisted list", "transient");
        boolean isTransient = kind.equals("transient");
        // Recovery gives a persisted record a copy of the collection, whatever the constructor has done.
        var routes = Route.ALL.stream().filter(each -> isTransient || each != Route.CONSTRUCTOR_FOR_GOOD);
        var route = Route.choose(part, routes.toList());
        var held = HeldCollection.declare(part, isTransient ? widest(route) : Handle.Kind.COLLECTION);
        part.member("~record Box#(String label, " + held.handle().type() + " target) {}");
        // A rollback doesn't let two fields share a collection, as a restart wouldn't.
        part.survivesRefusal = isTransient;
        Holder holder;
        if (kind.equals("in a persisted list")) {
            part.member("~List<Box#> boxes# = new ArrayList<>();");
            part.show("boxes#.stream().map(box -> " + held.container().show("box.target()") + ").toList()");
            holder = new Holder(
                    each -> "boxes#.clear(); boxes#.add(new Box#(\"box\", " + each + "));",
                    "boxes#.clear();",
                    uses(held, route.allowsReplacing(), "boxes#.isEmpty() ? null : boxes#.getFirst().target()"));
        } else {
            part.member(isTransient ? "transient Box# box#;" : "~Box# box#;");
            if (!isTransient) {
                part.show("(box# == null ? null : " + held.container().show("box#.target()") + ")");
            }
            holder = new Holder(
                    each -> "box# = new Box#(\"box\", " + each + ");",
                    "box# = null;",
                    uses(held, route.allowsReplacing(), "box# == null ? null : box#.target()"));
        }
        held.write(route, holder);
    }

    /** Later handlers complete the futures, so that the callbacks run in a known order. */
    private static void callbacks(Part part, String registration) {
        var route = Route.choose(part, Route.IN_HANDLERS);
        var held = HeldCollection.declare(part, Handle.Kind.ITERATOR);
        part.member("static final Deque<CompletableFuture<Integer>> PENDING# = new ArrayDeque<>();");
        var release = "while (!PENDING#.isEmpty()) PENDING#.remove().cancel(false);";
        var register = "for (int i = 0; i < 4; i++) { var future = new CompletableFuture<Integer>(); "
                + "PENDING#.add(future); " + registration + " }";
        var complete = "if (!PENDING#.isEmpty()) PENDING#.remove().complete(n);";
        held.write(
                route,
                new Holder(
                        each -> release + " var held = " + each + "; " + register,
                        release,
                        Collections.nCopies(USES, complete)));
    }

    private static void listener(Part part) {
        var route = Route.choose(part, Route.ALL);
        var held = HeldCollection.declare(part, widest(route));
        part.member("static final class Bus# { static IntConsumer listener; }");
        held.write(
                route,
                new Holder(
                        each -> "var held = " + each + "; Bus#.listener = m -> modify#(held, m);",
                        "Bus#.listener = null;",
                        Collections.nCopies(USES, "if (Bus#.listener != null) Bus#.listener.accept(n);")));
    }

    private static void toItself(Part part) {
        part.addContext();
        part.leavesWork = true;
        var route = Route.choose(part, Route.IN_HANDLERS);
        var held = HeldCollection.declare(part, Handle.Kind.ITERATOR);
        part.member("record Carry#(" + held.handle().type() + " held, int n) {}");
        part.member("@On void " + PlainObject.OWN_HANDLER + "#(Carry# carry) { modify#(carry.held(), carry.n()); }");
        var send = "for (int i = 0; i < 3; i++) ctx.self().send(new Carry#(held, n + i));";
        held.write(route, new Holder(each -> "var held = " + each + "; " + send, ";", List.of()));
    }

    /** The caller creates the collection, and puts it into every message until it creates the next. */
    private static void fromCaller(Part part) {
        var held = HeldCollection.declare(part, Handle.Kind.COLLECTION);
        var type = held.container().type();
        part.operations("items# = message.carried();", "items# = message.carried();");
        part.message = Layer.block(
                "~record Change#(" + Part.COMPONENTS + ", " + type + " carried)",
                List.of(
                        "static " + type + " last;",
                        "static Change# " + Command.FACTORY + "(" + Part.COMPONENTS + ") {",
                        "    if (operation == 1 || operation == 2) last = initial#(n);",
                        "    return new Change#(operation, n, fails, last);",
                        "}"));
        part.release = "Change#.last = null;";
        part.operations("items# = " + held.create() + ";");
        held.finish(uses(held, true, "message.carried()"), part.release);
    }

    /** The other actor only keeps the handle and returns it, because its own changes would be a data race. */
    private static void betweenActors(Part part) {
        part.addContext();
        var route = Route.choose(part, Route.IN_HANDLERS);
        var held = HeldCollection.declare(part, Handle.Kind.ITERATOR);
        part.member("""
            @Actor static final class Keeper# {
                record Keep(%1$s held) {}
                record Fetch() {}
                private %1$s held;
                @On void keep(Keep keep) { held = keep.held(); }
                @On Keep fetch(Fetch fetch) { return new Keep(held); }
            }\
            """.formatted(held.handle().type()));
        var keeper = "ctx.system().actor(\"keeper\", " + Program.ACTOR + "_Keeper#Ref.spec())";
        held.write(
                route,
                new Holder(
                        each -> keeper + ".send(new Keeper#.Keep(" + each + "));",
                        keeper + ".send(new Keeper#.Keep(null));",
                        uses(held, route.allowsReplacing(), keeper + ".ask(new Keeper#.Fetch()).held()")));
    }

    /** An iterator doesn't survive the first change, so only a holder that handlers renew gets one. */
    private static Handle.Kind widest(Route route) {
        return route.isInHandler() ? Handle.Kind.ITERATOR : Handle.Kind.VIEW;
    }

    /** Returns the operations for a holder whose handle, or null, is the value of an expression. */
    private static List<String> uses(HeldCollection held, boolean mayReplace, String handle) {
        var read = held.handle().type() + " held = " + handle + "; if (held != null) ";
        var operations = new ArrayList<>(Collections.nCopies(USES, read + "modify#(held, n);"));
        // Only some classes assign it back, because that tells Casty about the holder, whatever the route is.
        if (held.handle().kind() == Handle.Kind.COLLECTION
                && mayReplace
                && held.part().oneIn(3)) {
            operations.add(read + "items# = held;");
        }
        return operations;
    }
}
