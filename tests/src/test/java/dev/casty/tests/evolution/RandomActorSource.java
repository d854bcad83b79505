package dev.casty.tests.evolution;

import dev.casty.tests.evolution.Members.Member;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Generates the source of a random actor, and {@link #change changes} it in the ways the guide permits. Each version
 * can replay the actions of all earlier versions, so the state it recovers from the journal can be compared with the
 * state it computes from scratch.
 */
final class RandomActorSource {
    private static final int MAX_DEPTH = 4;

    /** Assigns a value to a field, or edits the field's collection. */
    private record Edit(Member field, Object value, int way) {
        String statement() {
            var name = field.name().toString();
            return field.kind() instanceof Container container
                    ? container.edit(name, value, way)
                    : name + " = " + (way == 0 ? field.code(null) : field.code(value)) + ";";
        }
    }

    private final Random random;
    private final Members fields;
    private final List<List<Edit>> acts = new ArrayList<>();
    private int names;
    private int depth;

    RandomActorSource(long seed) {
        random = new Random(seed);
        fields = new Members(this, false);
    }

    static <T> T oneOf(List<T> all, RandomGenerator random) {
        return all.get(random.nextInt(all.size()));
    }

    Random random() {
        return random;
    }

    /** Returns a unique name of random length. */
    String newName(String start) {
        return start + "o".repeat(random.nextInt(12)) + names++;
    }

    /**
     * Creates a random type.
     *
     * @param isKey whether the type is used as a map key or set element
     */
    RandomType newKind(boolean isKey) {
        depth++;
        var kind = switch (random.nextInt(depth > MAX_DEPTH ? 3 : 10)) {
            case 0, 1 -> new NumericType(random);
            case 2 -> new RandomType.Text();
            case 3, 4, 5 -> newDeclared(isKey);
            case 6 -> new RandomType.Maybe(newKind(isKey));
            case 7 -> new Container(Container.LISTS, random, newKind(isKey));
            case 8 -> new Container(Container.SETS, random, newKind(true));
            default -> new Container(Container.MAPS, random, newKind(true), newKind(isKey));
        };
        depth--;
        return kind;
    }

    Declared newDeclared(boolean isKey) {
        depth++;
        var declared = switch (random.nextInt(depth > MAX_DEPTH ? 1 : 3)) {
            case 0 -> new Declared.Enumeration(this);
            case 1 -> new Declared.Product(this, isKey);
            default -> new Declared.Sum(this, isKey);
        };
        depth--;
        return declared;
    }

    /** Advances to the next version. */
    void change() {
        for (int left = 1 + random.nextInt(4); left > 0; left--) {
            fields.change(this);
        }
    }

    /** Adds an action that consists of random edits. */
    void addAct() {
        var edits = new ArrayList<Edit>();
        for (int left = fields.all().isEmpty() ? 0 : 1 + random.nextInt(3); left > 0; left--) {
            var field = oneOf(fields.all(), random);
            edits.add(new Edit(field, field.kind().random(random), random.nextInt(4)));
        }
        acts.add(edits);
    }

    // String f0 = "cup";
    // String ballast = "";
    // void act(String numbers) {
    //     for (var each : numbers.split(" ")) {
    //         switch (each) {
    //             case "0" -> { f0 = "pot"; ballast = "x".repeat(5000); }
    //         }
    //     }
    // }
    // String show() { return String.join("\n", "" + ballast.length(), "f0 = " + f0); }
    String source() {
        var declarations = new LinkedHashSet<String>();
        for (var each : fields.all()) {
            each.kind().declare(declarations);
            var modifier = each.kind() instanceof Container container ? container.modifier() : "";
            declarations.add(each.declaration(modifier) + " = " + each.code(null) + ";");
        }
        return """
            %s
            String ballast = "";
            void act(String numbers) {
                for (var each : numbers.split(" ")) {
                    switch (each) {
            %s
                    }
                }
            }
            String show() { return String.join("\\n", "" + ballast.length()%s); }
            """.formatted(
                        String.join("\n", declarations),
                        IntStream.range(0, acts.size()).mapToObj(this::act).collect(Collectors.joining("\n")),
                        fields.all().stream()
                                .map(each -> ", \"%1$s = \" + %1$s".formatted(each.name()))
                                .collect(Collectors.joining()));
    }

    /** Every action changes the state, and some change enough to trigger a snapshot. */
    private String act(int number) {
        return acts.get(number).stream()
                .filter(each -> fields.all().contains(each.field()))
                .map(Edit::statement)
                .collect(Collectors.joining(
                        " ",
                        "            case \"" + number + "\" -> { ",
                        " ballast = \"x\".repeat(" + (number + number % 3 * 5000) + "); }"));
    }
}
