package dev.casty.tests.evolution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.Slow;
import org.junit.jupiter.api.Test;

/** Tests how the fields of a durable actor may change between two versions. */
@Slow
class FieldEvolutionTest extends Evolution {
    private static final String COUNTS = """
        int count;
        void act(String what) { count++; }
        String show() { return "" + count; }
        """;

    @Test
    void anAddedFieldKeepsItsInitialValue() {
        assertThat(evolve(COUNTS, """
            int count;
            String currency = "EUR";
            List<String> notes = new ArrayList<>(List.of("new"));
            void act(String what) { }
            String show() { return count + currency + notes; }
            """)).isEqualTo("1EUR[new]");
    }

    @Test
    void anAddedFieldKeepsARandomValueOnceAnythingHasChanged() {
        version(COUNTS).run(journal, "go");
        var after = version("""
            int count;
            String token = UUID.randomUUID().toString();
            void act(String what) { count++; }
            String show() { return count + token; }
            """);
        assertThat(after.run(journal, "go")).isEqualTo(after.run(journal, ""));
    }

    private static final String CONSTANTS = """
        final List<String> roles = List.of(%s);
        final Set<String> tags = Set.of("red", "blue");
        final Collection<Integer> steps = Collections.unmodifiableCollection(List.of(1, 2));
        final Map<String, Integer> sizes = Map.of("cup", 1);
        int count;
        void act(String what) { count++; }
        String show() { return count + " " + roles + new TreeSet<>(tags) + steps + sizes; }
        """;

    @Test
    void finalUnmodifiableCollectionsAreLeftUnchanged() {
        var version = CONSTANTS.formatted("\"a\", \"b\"");
        assertThat(evolve(version, version)).isEqualTo("1 [a, b][blue, red][1, 2]{cup=1}");
    }

    @Test
    void anUnmodifiableCollectionThatDiffersFromTheStoredOneIsRejectedWithAFix() {
        refuses(
                CONSTANTS.formatted("\"a\""),
                CONSTANTS.formatted("\"b\""),
                "the field roles of shop.Cart can't be read back",
                "If it is a constant, mark the field transient");
    }

    @Test
    void aStoredInitialValueOverridesANewInitializer() {
        assertThat(evolve("""
            int count;
            String state = "closed";
            void act(String what) { count++; }
            String show() { return ""; }
            """, """
            int count;
            String state = "open";
            void act(String what) { }
            String show() { return count + state; }
            """)).isEqualTo("1closed");
    }

    @Test
    void aRemovedFieldIsSkipped() {
        assertThat(evolve("""
            int count; String note = ""; Map<String, Integer> items = new HashMap<>();
            void act(String what) { count++; note = "x"; items.put("a", 1); }
            String show() { return ""; }
            """, COUNTS)).isEqualTo("1");
    }

    @Test
    void fieldsMayChangeTheirOrder() {
        assertThat(evolve("""
            int a; String b = ""; boolean c;
            void act(String what) { a = 1; b = "two"; c = true; }
            String show() { return ""; }
            """, """
            boolean c; String b = ""; int a;
            void act(String what) { }
            String show() { return a + b + c; }
            """)).isEqualTo("1twotrue");
    }

    @Test
    void aRenamedFieldIsFoundByItsStableName() {
        assertThat(evolve(COUNTS, """
            @StableName("count") int orders;
            void act(String what) { }
            String show() { return "" + orders; }
            """)).isEqualTo("1");
    }

    @Test
    void aRenamedActorIsFoundByItsStableName() {
        version(COUNTS).run(journal, "go");

        assertThat(Version.of(folder, "Basket", "@StableName(\"shop.Cart\")", COUNTS)
                        .run(journal, "go"))
                .isEqualTo("2");
    }

    @Test
    void anActorWithAnotherNameDoesNotStartWithEmptyState() {
        version(COUNTS).run(journal, "go");

        assertThatThrownBy(() -> Version.of(folder, "Basket", "", COUNTS).run(journal, ""))
                .extracting(Evolution::messages)
                .asString()
                .contains("was written by an actor of the class shop.Cart, not shop.Basket")
                .contains("@StableName(\"shop.Cart\")");
    }

    @Test
    void numbersMayBeWidened() {
        assertThat(evolve("""
            int a; int b; int c; int d; short e; byte f; float g; long h;
            void act(String what) { a = -1; b = 2; c = 3; d = 4; e = 5; f = 6; g = 7.5f; h = 1L << 40; }
            String show() { return ""; }
            """, """
            long a; double b; java.math.BigInteger c; java.math.BigDecimal d; int e; long f; double g; double h;
            void act(String what) { }
            String show() { return a + " " + b + " " + c + " " + d + " " + e + " " + f + " " + g + " " + h; }
            """)).isEqualTo("-1 2.0 3 4 5 6 7.5 1.099511627776E12");
    }

    @Test
    void aNumberThatDoesNotFitIsRejected() {
        refuses("""
            long count;
            void act(String what) { count = 1L << 40; }
            String show() { return "" + count; }
            """, COUNTS, "the field count of shop.Cart can't be read back", "1099511627776");
    }

    @Test
    void aFieldOfAnotherTypeIsRejected() {
        refuses(
                COUNTS,
                """
                String count = "";
                void act(String what) { }
                String show() { return count; }
                """,
                "the field count of shop.Cart can't be read back: it was written as int, but is now String");
    }
}
