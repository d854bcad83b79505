package dev.casty.tests.classes;

/** Features that give the actor a superclass in another package, with members that the actor's package can't access. */
final class Visibility {
    private Visibility() {}

    static void publicBase(Part part) {
        part.moveToNewBase(true, "public abstract");
        Fields.any(part);
    }

    static void field(Part part) {
        part.moveToNewBase(true, "public abstract");
        Fields.counter(part, modifier(part.variant("package-private", "protected", "private")));
    }

    static void handler(Part part) {
        var modifier = restrictedBase(part);
        switch (part.variant("handler", "handler", "start hook")) {
            case "handler" -> part.signature = "@On " + modifier + "String change#(Change# message)";
            default -> {
                part.member("public transient boolean started#;");
                part.member("@OnStart " + modifier + "void start#() { started# = true; }");
                part.show("started#");
            }
        }
    }

    static void message(Part part) {
        var modifier = restrictedBase(part);
        var components = "(" + Part.COMPONENTS + ")";
        switch (part.variant("nested", "top-level", "sealed member", "component", "enclosing class")) {
            case "nested" -> part.message = modifier + "record Change#" + components + " {}";
            case "top-level" -> {
                part.message = "";
                part.type("Change#", "record Change#" + components + " {}");
            }
            case "sealed member" -> part.message = """
                public sealed interface Change# { int operation(); int n(); boolean fails(); }
                public record Open#%1$s implements Change# {}
                %2$srecord Internal#%1$s implements Change# {}\
                """.formatted(components, modifier);
            case "component" -> {
                part.member(modifier + "record Detail#(int code) {}");
                part.message = "public record Change#(" + Part.COMPONENTS + ", Detail# detail) {}";
            }
            default -> {
                part.message = modifier + "interface Messages# { record Change#" + components + " {} }";
                part.signature = "@On public String change#(Messages#.Change# message)";
            }
        }
    }

    static void reply(Part part) {
        var modifier = restrictedBase(part);
        part.member(modifier + "record Detail#(String text) {}");
        var type = part.variant("Detail#", "List<Detail#>", "Receipt#");
        part.signature = "@On public " + type + " change#(Change# message)";
        part.result = switch (type) {
            case "Detail#" -> "new Detail#(reply)";
            case "List<Detail#>" -> "List.of(new Detail#(reply))";
            default -> {
                part.member("public record Receipt#(Detail# detail) {}");
                yield "new Receipt#(new Detail#(reply))";
            }
        };
    }

    static void state(Part part) {
        var modifier = restrictedBase(part);
        var kind = part.variant("field type", "element", "enum", "component", "sealed member");
        switch (kind) {
            case "field type" -> {
                part.member(modifier + "record Detail#(int code) {}\npublic Detail# value#;");
                part.operations("value# = new Detail#(n)");
            }
            case "element" -> {
                part.member(modifier + "record Detail#(int code) {}\npublic List<Detail#> value# = new ArrayList<>();");
                part.operations("value#.add(new Detail#(n))");
            }
            case "enum" -> {
                part.member(modifier + "enum Mode# { ON, OFF }\npublic Mode# value#;");
                part.operations("value# = Mode#.values()[n % 2]");
            }
            case "component" -> {
                part.member(modifier + "record Detail#(int code) {}");
                part.member("public record Holder#(Detail# detail) {}\npublic Holder# value#;");
                part.operations("value# = new Holder#(new Detail#(n))");
            }
            default -> {
                part.member("public sealed interface Status# {}\npublic record Open#() implements Status# {}");
                part.member(modifier + "record Closed#(int code) implements Status# {}\npublic Status# value#;");
                part.operations("value# = n % 2 == 0 ? new Open#() : new Closed#(n)");
            }
        }
        part.show("value#");
    }

    /** Package-private members are not inherited through a class of another package. */
    static void interruptedPackage(Part part) {
        part.moveToNewBase(true, "public abstract");
        part.moveToNewRoot();
        Fields.counter(part, modifier(part.variant("package-private", "public")));
        if (part.variant("package-private handler", "public handler").equals("public handler")) {
            part.signature = "@On public String change#(Change# message)";
        }
    }

    /** Adds a superclass with an accessible counter, and returns the modifier for its inaccessible member. */
    private static String restrictedBase(Part part) {
        part.moveToNewBase(true, "public abstract");
        Fields.counter(part, "public ");
        return modifier(part.variant("package-private", "protected"));
    }

    private static String modifier(String visibility) {
        return visibility.equals("package-private") ? "" : visibility + " ";
    }
}
