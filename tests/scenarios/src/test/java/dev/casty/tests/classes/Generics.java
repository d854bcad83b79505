package dev.casty.tests.classes;

/** Features whose fields or handlers have type variables, generic records or wildcards in their types. */
final class Generics {
    private Generics() {}

    static void base(Part part) {
        part.moveToNewBase(part.variant("same package", "other package").equals("other package"), "public abstract");
        var argument = part.oneOf(Element.COMPARABLE.stream()
                .filter(each -> each.declaration().isEmpty() && !each.type().equals("LocalDate"))
                .toList());
        part.layer().typeParameters = part.variant("<T>", "<T extends Comparable<T>>");
        part.layer().typeArguments = "<" + argument.type() + ">";
        part.member("protected T create#(int n) { return null; }");
        part.actor()
                .members
                .add(part.expand("@Override protected " + argument.type() + " create#(int n) { return "
                        + argument.value() + "; }"));
        switch (part.variant("T", "List<T>", "Map<T, List<T>>", "Slot<T>")) {
            case "T" -> {
                part.member("~T value#;");
                part.operations("value# = create#(n)");
            }
            case "List<T>" -> {
                part.member("~" + Place.INITIALIZER.modifier(part) + "List<T> value# = new ArrayList<>();");
                part.operations("value#.add(create#(n))", "value#.remove(create#(n))");
            }
            case "Map<T, List<T>>" -> {
                part.member("~Map<T, List<T>> value# = new LinkedHashMap<>();");
                part.operations("value#.computeIfAbsent(create#(n % 3), k -> new ArrayList<>()).add(create#(n))");
            }
            default -> {
                part.member("~record Slot#<V>(V content, int version) {}\n~Slot#<T> value#;");
                part.operations("value# = new Slot#<>(create#(n), n)");
            }
        }
        part.show("value#");
        if (part.variant("replies String", "replies with T").equals("replies with T")) {
            part.member("~record Answer#<V>(String text, V sample) {}");
            part.signature = "@On ~Answer#<T> change#(Change# message)";
            part.result = "new Answer#<>(reply, create#(n))";
        }
    }

    static void genericRecord(Part part) {
        var content = Element.any(part);
        var type = content.type();
        switch (part.variant("pair", "recursive", "sealed")) {
            case "pair" -> {
                part.member("~record Pair#<A, B>(A first, B second) {}");
                part.member("~List<Pair#<String, " + type + ">> value# = new ArrayList<>();");
                part.operations("value#.add(new Pair#<>(\"p\" + n, " + content.value() + "))");
                if (content.isMutable()) {
                    part.operations("for (var pair : value#) { var e = pair.second(); " + content.mutation() + " }");
                }
            }
            case "recursive" -> {
                part.member("~record Node#<V>(V head, Node#<V> tail) {}\n~Node#<" + type + "> value#;");
                part.operations("value# = new Node#<>(" + content.value() + ", value#);");
                if (content.isMutable()) {
                    part.operations("if (value# != null) { var e = value#.head(); " + content.mutation() + " }");
                }
            }
            default -> {
                part.member("""
                    ~sealed interface Result#<V> {
                        record Ok<V>(V value) implements Result#<V> {}
                        record Failed<V>(String reason) implements Result#<V> {}
                    }\
                    """);
                part.member("~Result#<" + type + "> value# = new Result#.Failed<>(\"new\");");
                part.operations(
                        "value# = new Result#.Ok<>(" + content.value() + ");",
                        "value# = new Result#.Failed<>(\"r\" + n);");
            }
        }
        part.show("value#");
    }

    static void wildcard(Part part) {
        var content = part.oneOf(Element.IMMUTABLE).declareIn(part);
        var argument = part.variant("? extends ", "? extends ", "? super ", "?");
        var type = argument + (argument.equals("?") ? "" : content.type());
        var list = "new ArrayList<" + content.type() + ">(List.of(" + content.value() + "))";
        switch (part.variant("list", "final list", "map value", "record argument")) {
            case "list" -> {
                part.member("~List<" + type + "> value# = new ArrayList<>();");
                part.operations("value# = " + list + ";", "value#.clear();");
            }
            case "final list" -> {
                part.member("~final List<" + type + "> value# = initial#(3);");
                part.member("static List<" + content.type() + "> initial#(int n) { return " + list + "; }");
                part.operations("if (n < 3) value#.clear();");
            }
            case "map value" -> {
                part.member("~Map<Integer, List<" + type + ">> value# = new TreeMap<>();");
                part.operations("value#.put(n % 4, " + list + ")", "value#.remove(n % 4)");
            }
            default -> {
                part.member("~record Slot#<V>(V content) {}\n~Slot#<" + type + "> value#;");
                part.operations("value# = new Slot#<" + content.type() + ">(" + content.value() + ");");
            }
        }
        part.show("value#");
    }
}
