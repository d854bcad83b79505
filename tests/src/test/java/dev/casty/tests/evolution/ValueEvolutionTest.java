package dev.casty.tests.evolution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.Slow;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how records, enums, sealed types and collections in a state may change between two versions. */
@Slow
class ValueEvolutionTest extends Evolution {
    @Test
    void componentsMayBeAddedRemovedAndRenamedInsideCollections() {
        assertThat(evolve("""
            record Line(int quantity, String note) {}
            Map<String, Line> items = new LinkedHashMap<>();
            List<Line> row = new ArrayList<>();
            void act(String what) { items.put("cup", new Line(1, "red")); row.add(new Line(2, "blue")); }
            String show() { return ""; }
            """, """
            record Line(@StableName("quantity") long pieces, Optional<Integer> discount, boolean gift, String unit) {
                Line { unit = unit == null ? "piece" : unit; }
            }
            Map<String, Line> items = new LinkedHashMap<>();
            List<Line> row = new ArrayList<>();
            void act(String what) { }
            String show() { return items + " " + row; }
            """))
                .isEqualTo("{cup=Line[pieces=1, discount=Optional.empty, gift=false, unit=piece]}"
                        + " [Line[pieces=2, discount=Optional.empty, gift=false, unit=piece]]");
    }

    @Test
    void anOldVersionThatOnlyReadsPreservesNewerComponents() {
        var line = """
            record Line(List<String> tags%s) {}
            List<Line> lines = new ArrayList<>();
            void act(String what) { %s }
            String show() { return "" + lines; }
            """;
        var newer = version(line.formatted(", int quantity", "lines.add(new Line(List.of(), 7));"));
        newer.run(journal, "go");

        assertThat(version(line.formatted("", "")).run(journal, "")).isEqualTo("[Line[tags=[]]]");
        assertThat(newer.run(journal, "")).isEqualTo("[Line[tags=[], quantity=7]]");
    }

    @Test
    void theNextSnapshotDiscardsADroppedComponent() {
        version("""
            record Line(int quantity, String note) {}
            Line line;
            void act(String what) { line = new Line(1, "red"); }
            String show() { return ""; }
            """).run(journal, "go");
        var without = version("""
            @Dropped("note") record Line(int quantity) {}
            Line line;
            String text = "";
            void act(String what) { text = what.repeat(5000); }
            String show() { return "" + line; }
            """);
        for (var letter : List.of("a", "b", "c")) {
            without.run(journal, letter); // more than the state before: a snapshot
        }

        assertThat(version("""
            record Line(int quantity, int note) {}
            Line line;
            void act(String what) { }
            String show() { return "" + line; }
            """).run(journal, "")).isEqualTo("Line[quantity=1, note=0]");
    }

    @Test
    void aListWithEditsCanBecomeAnArray() {
        var before = version("""
            List<String> names = new ArrayList<>();
            void act(String what) { names.add(what); }
            String show() { return "" + names; }
            """);
        before.run(journal, "cup");
        before.run(journal, "pot"); // edits, and no whole list

        assertThat(version("""
            String[] names = {};
            void act(String what) { }
            String show() { return String.join(" ", names); }
            """).run(journal, "")).isEqualTo("cup pot");
    }

    @Test
    void aSetsEditsKeepTheirMeaningWhenItBecomesAList() {
        var set = version("""
            Set<Integer> numbers = new LinkedHashSet<>(List.of(0, 1, 2));
            void act(String what) { if (!numbers.remove(Integer.valueOf(what))) { numbers.add(7); } }
            String show() { return "" + numbers; }
            """);
        set.run(journal, "3");
        assertThat(set.run(journal, "0")).isEqualTo("[1, 2, 7]");

        var list = version("""
            List<Integer> numbers = new ArrayList<>();
            void act(String what) { numbers.add(1, Integer.valueOf(what)); }
            String show() { return "" + numbers; }
            """);
        assertThat(list.run(journal, "7")).isEqualTo("[1, 7, 2, 7]");
        assertThat(list.run(journal, "0")).isEqualTo("[1, 0, 7, 2, 7]");
    }

    @Test
    void editsThatAnOldVersionRecordedAreReadByANewOne() {
        var before = version("""
            record Line(int quantity, String note) {}
            Map<String, Line> items = new LinkedHashMap<>();
            List<Line> row = new ArrayList<>();
            void act(String what) { items.put(what, new Line(1, "red")); row.add(new Line(items.size(), "blue")); }
            String show() { return ""; }
            """);
        before.run(journal, "cup");
        before.run(journal, "pot"); // edits, and no whole map or list

        assertThat(version("""
            @Dropped("note") record Line(@StableName("quantity") long pieces) {}
            Map<String, Line> items = new LinkedHashMap<>();
            List<Line> row = new ArrayList<>();
            void act(String what) { items.remove(what); }
            String show() { return items + " " + row; }
            """).run(journal, "cup")).isEqualTo("{pot=Line[pieces=1]} [Line[pieces=1], Line[pieces=2]]");
    }

    @Test
    void editsAreReadIntoACollectionOfAnyClass() {
        var before = version("""
            List<String> row = new ArrayList<>(); Map<String, Integer> items = new HashMap<>();
            Set<String> names = new HashSet<>(); Deque<String> steps = new ArrayDeque<>();
            Map<String, Integer> sizes = new HashMap<>();
            void act(String what) {
                row.add(what); items.put(what, 1); names.add(what); steps.push(what); sizes.put(what, 2);
            }
            String show() { return ""; }
            """);
        before.run(journal, "cup");
        before.run(journal, "pot"); // edits, and no whole collections

        assertThat(version("""
            List<String> row = new LinkedList<>(); Map<String, Integer> items = new TreeMap<>(Comparator.reverseOrder());
            Set<String> names = Collections.emptySet(); Deque<String> steps = new LinkedList<>();
            final TreeMap<String, Integer> sizes = new TreeMap<>(Comparator.reverseOrder());
            void act(String what) { }
            String show() { return row + " " + items + " " + names + " " + steps + " " + sizes; }
            """).run(journal, ""))
                .isEqualTo("[cup, pot] {pot=1, cup=1} [cup, pot] [pot, cup] {pot=2, cup=2}");
    }

    private static final String PAID_BY_CARD = """
        sealed interface Payment {}
        record Card(String number) implements Payment {}
        Payment payment = new Card("");
        void act(String what) { payment = new Card("4711"); }
        String show() { return "" + payment; }
        """;

    private static final String PAID_BY_VOUCHER = """
        sealed interface Payment {}
        record Card(String number) implements Payment {}
        record Voucher(int value) implements Payment {}
        Payment payment = new Card("");
        void act(String what) { payment = new Voucher(5); }
        String show() { return "" + payment; }
        """;

    @Test
    void aPermittedTypeMayBeAdded() {
        assertThat(evolve(PAID_BY_CARD, PAID_BY_VOUCHER)).isEqualTo("Card[number=4711]");
    }

    @Test
    void anOldVersionNamesThePermittedTypeThatItDoesNotKnow() {
        refuses(PAID_BY_VOUCHER, PAID_BY_CARD, "the field payment of shop.Cart can't be read back", "Voucher");
    }

    @Test
    void aRenamedPermittedTypeIsFoundByItsStableName() {
        assertThat(evolve(PAID_BY_CARD, """
            sealed interface Payment {}
            @StableName("Card") record BankCard(String number) implements Payment {}
            Payment payment = new BankCard("");
            void act(String what) { }
            String show() { return "" + payment; }
            """)).isEqualTo("BankCard[number=4711]");
    }

    @Test
    void permittedTypesMayBeGroupedIfTheyStillImplementTheOriginalInterface() {
        var grouped = """
            sealed interface Payment {}
            sealed interface Online extends Payment {}
            record Card(String number) implements %s {}
            record Wallet(String name) implements Online {}
            Payment payment = new Card("");
            void act(String what) { }
            String show() { return "" + payment; }
            """;
        assertThat(evolve(PAID_BY_CARD, grouped.formatted("Payment, Online"))).isEqualTo("Card[number=4711]");
        refuses(PAID_BY_CARD, grouped.formatted("Online"), "the field payment of shop.Cart can't be read back", "Card");
    }

    private static final String HOMONYMS = """
        sealed interface Shape permits %s {}
        static final class Flat { record Circle(int size) implements Shape {} }
        static final class Drawn { record Circle(int size) implements Shape {} }
        static final class Round { record Circle(int size) implements Shape {} }
        Shape shape = new Flat.Circle(0);
        void act(String what) { shape = new Flat.Circle(1); }
        String show() { return shape.getClass().getName() + shape; }
        """;

    @Test
    void permittedTypesWithTheSameSimpleNameMayBeReordered() {
        assertThat(evolve(
                        HOMONYMS.formatted("Flat.Circle, Drawn.Circle, Round.Circle"),
                        HOMONYMS.formatted("Round.Circle, Drawn.Circle, Flat.Circle")))
                .isEqualTo("shop.Cart$Flat$CircleCircle[size=1]");
    }

    private static final String GREEN = """
        enum Colour { RED, GREEN }
        Colour colour = Colour.RED;
        void act(String what) { colour = Colour.GREEN; }
        String show() { return "" + colour; }
        """;

    @Test
    void constantsMayBeAddedReorderedAndRenamed() {
        assertThat(evolve(GREEN, """
            enum Colour { BLUE, @StableName("GREEN") LIME, RED }
            Colour colour = Colour.RED;
            void act(String what) { }
            String show() { return "" + colour; }
            """)).isEqualTo("LIME");
    }

    @Test
    void aRemovedConstantIsNamedInTheError() {
        refuses(GREEN, """
            enum Colour { RED }
            Colour colour = Colour.RED;
            void act(String what) { }
            String show() { return "" + colour; }
            """, "the field colour of shop.Cart can't be read back", "GREEN");
    }

    @Test
    void aCollectionIsReadAsItsNewType() {
        assertThat(evolve("""
            Map<String, Integer> items = new HashMap<>(); List<String> names = new ArrayList<>();
            void act(String what) { items.put("b", 2); items.put("a", 1); names.add("x"); names.add("y"); }
            String show() { return ""; }
            """, """
            TreeMap<String, Integer> items = new TreeMap<>(); Set<String> names = new HashSet<>();
            void act(String what) { }
            String show() { return "" + items + names; }
            """)).isEqualTo("{a=1, b=2}[x, y]");
    }

    @Test
    void aCollectionDeclaredByItsClassKeepsTheLimitThatTheConstructorGaveIt() {
        var recent = version("""
            LinkedHashMap<String, Integer> items = new LinkedHashMap<>() {
                @Override protected boolean removeEldestEntry(Map.Entry<String, Integer> eldest) { return size() > 2; }
            };
            void act(String what) { items.put(what, 1); }
            String show() { return "" + items.keySet(); }
            """);
        recent.run(journal, "cup");
        recent.run(journal, "pot");
        assertThat(recent.run(journal, "spoon")).isEqualTo("[pot, spoon]");
    }

    @Test
    void aListWithDuplicatesCannotBeReadAsASet() {
        refuses("""
            List<String> names = new ArrayList<>();
            void act(String what) { names.add("x"); names.add("x"); }
            String show() { return "" + names; }
            """, """
            Set<String> names = new HashSet<>();
            void act(String what) { }
            String show() { return "" + names; }
            """, "the field names of shop.Cart can't be read back", "found a duplicate");
    }

    private static final String FLAGGED = """
        static final class Flags implements dev.casty.codec.Codec<BitSet> {
            @Override public void write(dev.casty.codec.Packer out, BitSet value) { %s }
            @Override public BitSet read(dev.casty.codec.Unpacker in) { %s }
        }
        record Line(@EncodedBy(Flags.class) BitSet flags, int quantity) {}
        Line line;
        void act(String what) { line = new Line(new BitSet(), 7); }
        String show() { return "" + line; }
        """;

    @Test
    void aCodecThatDoesNotWriteExactlyOneValueIsRejectedBeforeTheStateIsWritten() {
        for (var writes : List.of("out.packInt(1); out.packInt(2);", "", "out.packNil();", "out.packArrayHeader(2);")) {
            assertThatThrownBy(() -> version(FLAGGED.formatted(writes, "return new BitSet();"))
                            .run(journal, "go"))
                    .as(writes)
                    .extracting(Evolution::messages)
                    .asString()
                    .contains("the field line of shop.Cart can't be written", "Flags must write exactly one value");
        }
    }

    @Test
    void aCodecThatReadsTooLittleDoesNotCorruptTheNextValue() {
        refuses(
                FLAGGED.formatted("out.packInt(1);", "in.unpackInt(); return new BitSet();"),
                FLAGGED.formatted("out.packInt(1);", "return new BitSet();"),
                "the field line of shop.Cart can't be read back",
                "Flags must read exactly its own value");
    }
}
