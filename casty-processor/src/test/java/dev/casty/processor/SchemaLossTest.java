package dev.casty.processor;

import static dev.casty.processor.SchemaModule.actor;
import static dev.casty.processor.SchemaModule.cart;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An update refuses changes that lose values or keep an actor from starting, unless the source acknowledges them. */
@Slow
class SchemaLossTest {
    private static final String LINE = "record Line(int quantity, String note) {} List<Line> lines;";

    @TempDir
    Path temp;

    record Change(String name, String before, String refused, String message, String accepted) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Change> changes() {
        var copying = "record Line(int quantity, String note, List<String> tags) { Line { tags = List.copyOf(tags); } }"
                + " List<Line> lines;";
        return Stream.of(
                new Change(
                        "a renamed field",
                        cart("", "int count;"),
                        cart("", "int pieces;"),
                        "if pieces was called count, add @StableName(\"count\")",
                        cart("", "@StableName(\"count\") int pieces;")),
                new Change(
                        "a field made transient, with another loss acknowledged",
                        cart("", "int count; int old;"),
                        cart("@Dropped(\"old\")", "transient int count;"),
                        "[CASTY-0225] the stored values of count in Cart would be lost",
                        cart("@Dropped({\"old\", \"count\"})", "transient int count;")),
                new Change(
                        "a swapped record",
                        cart("", LINE),
                        cart("", "record Item(long weight) {} List<Item> lines;"),
                        "add @Dropped({\"note\", \"quantity\"}) to Item",
                        cart(
                                "@Dropped({\"Item.note\", \"Item.quantity\"})",
                                "record Item(long weight) {} List<Item> lines;")),
                new Change(
                        "a component of a message",
                        cart("", "record Add(int count) {} @On void add(Add add) {}"),
                        cart("", "record Add() {} @On void add(Add add) {}"),
                        "[CASTY-0225] the stored values of count in Add",
                        cart("", "@Dropped(\"count\") record Add() {} @On void add(Add add) {}")),
                new Change(
                        "a removed stable name",
                        cart("@StableName(\"basket\")", "int count;"),
                        cart("", "int count;"),
                        "[CASTY-0229] Cart is a new durable actor, and basket no longer exists",
                        cart("@Dropped(\"basket\")", "int count;")),
                new Change(
                        "an added stable name",
                        cart("", "int count;"),
                        cart("@StableName(\"basket\")", "int count;"),
                        "[CASTY-0229]",
                        cart("@StableName(\"shop.Cart\")", "int count;")),
                new Change(
                        "a sorted set of records",
                        cart("", "record Tag(int id) {} Set<Tag> tags;"),
                        cart("", "record Tag(int id) {} TreeSet<Tag> tags;"),
                        "Tag is not Comparable",
                        cart(
                                "",
                                "record Tag(int id) {} final TreeSet<Tag> tags = new"
                                        + " TreeSet<>(Comparator.comparing(Tag::id));")),
                new Change(
                        "a sorted map inside a collection",
                        cart("", "record Tag(int id) {} List<Map<Tag, String>> tags;"),
                        cart("", "record Tag(int id) {} final List<TreeMap<Tag, String>> tags = null;"),
                        "Tag is not Comparable",
                        cart(
                                "",
                                "record Tag(int id) implements Comparable<Tag> { public int compareTo(Tag other) {"
                                        + " return id - other.id; } } List<TreeMap<Tag, String>> tags;")),
                new Change(
                        "a new component that the constructor copies",
                        cart("", LINE),
                        cart("", copying),
                        "[CASTY-0226] existing data has no tags",
                        cart("", "@Defaulted(\"tags\") " + copying)),
                new Change(
                        "a suppression of CASTY-0209 without another class",
                        cart("", "int count;"),
                        cart("@SuppressWarnings(\"CASTY-0209\")", "String count;"),
                        "[CASTY-0221]",
                        cart("", "int count;")
                                + actor(
                                        "Old",
                                        "@StableName(\"shop.Cart\") @SuppressWarnings(\"CASTY-0209\")",
                                        "String count;")));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void anUpdateRefuses(Change change) {
        var module = new SchemaModule(temp).release(change.before());
        var baseline = module.text();

        assertThat(module.update(change.refused())).singleElement().asString().contains(change.message());
        assertThat(module.text()).isEqualTo(baseline);

        // The lines of a dropped actor cause a warning until they are deleted.
        assertThat(module.check(change.accepted(), SchemaModule.UPDATE, "--allow-warnings"))
                .isEmpty();
        assertThat(module.check(change.accepted(), "--allow-warnings")).isEmpty();
    }

    @Test
    void harmlessAdditionsNeedNoAcknowledgement() {
        var named = actor("Till", "@StableName(\"till\")", "int coins;");
        var module = new SchemaModule(temp).release(cart("", LINE + "record Box() {} Box box;") + named);

        var additions = cart("", """
            record Line(int quantity, String note, List<String> tags) {}
            record Box(Optional<String> label, @org.jspecify.annotations.Nullable String owner) { Box {} }
            List<Line> lines;
            Box box;
            int count;
            """);
        assertThat(module.update(additions + named + actor("Purse", "", "int coins;")))
                .isEmpty();
    }

    @Test
    void aFileWithoutTheFormatLineIsCheckedInTheSameWay() {
        var module = new SchemaModule(temp).release(cart("", "int count; int old;"));
        module.deleteLines("# format");
        var removed = cart("", "int count;");

        assertThat(module.check(removed)).singleElement().asString().contains("[CASTY-0225]");
        assertThat(module.update(removed)).singleElement().asString().contains("[CASTY-0225]");
        assertThat(module.update(cart("@Dropped(\"old\")", "int count;"))).isEmpty();
        assertThat(module.text()).containsOnlyOnce("# format: 2");
    }

    @Test
    void aWaiverAcceptsItsRemovalButNoOther() {
        var module =
                new SchemaModule(temp).release(cart("", "record Line(int a, int b) {} Line line; int count; int old;"));
        module.addLines("shop.Cart waives old: Dropped\nshop.Cart$Line waives b: Dropped\n");
        var removed = "record Line(int a) {} Line line; int count;";

        assertThat(module.remarks(cart("", removed))).isEmpty();
        assertThat(module.update(cart("", removed.replace("int count;", ""))))
                .singleElement()
                .asString()
                .contains("[CASTY-0225] the stored values of count in Cart");
        assertThat(module.update(cart(
                        "@StateVersion(2)",
                        removed + "record N(int count) {} @Migrate(from = 1) static N up(N n) { return n; }")))
                .isEmpty();
    }

    @Test
    void anActorOfAnotherModuleInASharedFileIsNotMistakenForAnOldName() throws Exception {
        var module = new SchemaModule(temp);
        var file = Files.writeString(temp.resolve("casty.schema"), "bank.Account keeps cents: long\n");

        assertThat(module.check(cart("", "long cents;"), "-Acasty.schema=" + file, SchemaModule.UPDATE))
                .singleElement()
                .asString()
                .contains("[CASTY-0229]");
        assertThat(module.check(cart("", "int count;"), "-Acasty.schema=" + file, SchemaModule.UPDATE))
                .isEmpty();
    }
}
