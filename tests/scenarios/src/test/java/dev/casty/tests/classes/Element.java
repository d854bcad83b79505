package dev.casty.tests.classes;

import java.util.List;
import java.util.stream.Stream;

/**
 * A type of the elements, keys or values of a collection. Unequal values have different string forms.
 *
 * @param value an expression that creates a value from {@code n}
 * @param mutation a statement that modifies the value {@code e}, or an empty string if values are immutable
 * @param declaration the member type that the actor must declare, or an empty string
 */
record Element(String type, String value, String mutation, String declaration) {
    static final Element STRING = immutable("String", "\"abc\".substring(n % 3) + n");
    /** A few of these make a collection large enough to be written as edits, whatever its type. */
    static final Element LONG_STRING = immutable("String", "n + \".\".repeat(300)");

    static final Element ENUM =
            new Element("Color#", "Color#.values()[n % 5]", "", "~enum Color# { RED, GREEN, BLUE, CYAN, AMBER }");

    /** Its type doesn't show whether it is mutable, but its values are not. */
    static final Element OFFER = new Element(
            "Offer#",
            "new Offer#(\"s\" + n, List.of(\".\".repeat(300)))",
            "",
            "~record Offer#(String supplier, List<String> legs) {}");

    static final Element BASKET = new Element(
            "Basket#",
            "new Basket#(n, new ArrayList<>(List.of(\".\".repeat(300))))",
            "e.articles().add(\"a\" + n);",
            "~record Basket#(int id, List<String> articles) {}");

    static final List<Element> COMPARABLE = List.of(
            STRING,
            LONG_STRING,
            LONG_STRING,
            LONG_STRING,
            ENUM,
            immutable("Integer", "Integer.valueOf(n * 37 - 100)"),
            immutable("Long", "Long.valueOf(n * 3_000_000_000L)"),
            immutable("BigDecimal", "BigDecimal.valueOf(n * 25, 2)"),
            immutable("UUID", "new UUID(n, 7)"),
            immutable("LocalDate", "LocalDate.ofEpochDay(n * 400)"),
            new Element("Item#", "new Item#(\"i\" + n, n)", "", """
                ~record Item#(String name, int price) implements Comparable<Item#> {
                    public int compareTo(Item# other) { return name.compareTo(other.name); }
                }\
                """));

    static final List<Element> IMMUTABLE = Stream.concat(
                    COMPARABLE.stream(),
                    Stream.of(
                            immutable("Optional<String>", "Optional.of(\"o\" + n).filter(o -> n > 1)"),
                            new Element("Shape#", "(n % 2 == 0 ? new Shape#.Dot() : new Shape#.Square(n))", "", """
                                ~sealed interface Shape# {
                                    record Dot() implements Shape# {}
                                    record Square(int side) implements Shape# {}
                                }\
                                """)))
            .toList();

    static final List<Element> MUTABLE = List.of(
            new Element(
                    "List<String>",
                    "(n % 3 == 0 ? new ArrayList<>(List.of(\"open\")) : List.of(n + \".\".repeat(400)))",
                    "if (e.contains(\"open\")) e.add(\"s\" + n);",
                    ""),
            new Element("List<Integer>", "new ArrayList<Integer>(List.of(n))", "e.add(n);", ""),
            new Element("Set<String>", "new LinkedHashSet<String>()", "if (!e.add(\"s\" + n)) e.clear();", ""),
            new Element("SortedSet<Integer>", "new TreeSet<Integer>(Set.of(n))", "e.add(n);", ""),
            new Element("Deque<Long>", "new ArrayDeque<Long>()", "e.push((long) n);", ""),
            new Element(
                    "Map<String, List<Integer>>",
                    "new LinkedHashMap<String, List<Integer>>()",
                    "e.computeIfAbsent(\"k\" + n % 3, k -> new ArrayList<>()).add(n);",
                    ""),
            BASKET);

    private static Element immutable(String type, String value) {
        return new Element(type, value, "", "");
    }

    /** Chooses a type, which is mutable in a third of the cases, and declares it. */
    static Element any(Part part) {
        return part.oneOf(part.oneIn(3) ? MUTABLE : IMMUTABLE).declareIn(part);
    }

    /** Qualifies the element types in a source text that is outside of the class that declares them. */
    static String qualify(String source, Layer owner) {
        return source.replaceAll("\\b(Color|Item|Shape|Basket|Offer)#", owner.name() + ".$0");
    }

    Element declareIn(Part part) {
        if (!declaration.isEmpty() && !part.layer().members.contains(part.expand(declaration))) {
            part.member(declaration);
        }
        return this;
    }

    boolean isMutable() {
        return !mutation.isEmpty();
    }
}
