package dev.casty.tests.evolution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.Slow;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that a new version distinguishes stored types whose encodings look alike. */
@Slow
class SignatureEvolutionTest extends Evolution {
    private static final String AT = """
        %1$s at;
        void act(String what) { at = %2$s; }
        String show() { return "" + at; }
        """;

    private static final String LOCAL = AT.formatted("java.time.LocalDateTime", "java.time.LocalDateTime.MIN");
    private static final String INSTANT = AT.formatted("java.time.Instant", "java.time.Instant.EPOCH");

    @Test
    void aTypeChangeIsRejectedEvenIfTheEncodingsLookAlike() {
        refuses(
                LOCAL,
                INSTANT,
                "/cart",
                "the field at of shop.Cart can't be read back: it was written as LocalDateTime, but is now Instant");
    }

    @Test
    void aWidenedTypeIsRecordedWithTheFirstChange() {
        version(AT.formatted("int", "7")).run(journal, "go");
        var wider = version(AT.formatted("long", "8L"));
        assertThat(wider.run(journal, "go")).isEqualTo("8");

        assertThatThrownBy(() -> version(LOCAL).run(journal, ""))
                .extracting(Evolution::messages)
                .asString()
                .contains("it was written as long, but is now LocalDateTime");
        assertThat(wider.run(journal, "")).isEqualTo("8");
    }

    @Test
    void aSnapshotKeepsTheSignaturesOfEarlierEntries() {
        var before = version("""
            java.time.LocalDateTime at = java.time.LocalDateTime.MIN;
            String text = "";
            void act(String what) { text = what.repeat(5000); }
            String show() { return "" + at; }
            """);
        for (var letter : List.of("a", "b", "c")) {
            before.run(journal, letter);
        }

        assertThatThrownBy(() -> version(INSTANT).run(journal, ""))
                .extracting(Evolution::messages)
                .asString()
                .contains("it was written as LocalDateTime, but is now Instant");
    }

    @Test
    void typesAreDistinguishedAtAnyDepth() {
        var stay = """
            record Guest(String name, %1$s until) {}
            sealed interface Room {}
            record Taken(List<Guest> guests) implements Room {}
            record Free() implements Room {}
            Map<String, Optional<Room>> rooms = new HashMap<>();
            void act(String what) {
                rooms.put(what, Optional.of(new Taken(List.of(new Guest("Ada", %1$s.%2$s)))));
            }
            String show() { return "" + rooms; }
            """;
        refuses(
                stay.formatted("java.time.LocalDateTime", "MIN"),
                stay.formatted("java.time.Instant", "EPOCH"),
                "the field rooms of shop.Cart can't be read back: until of an element of guests of Taken of an element"
                        + " of a value was written as LocalDateTime, but is now Instant");
    }

    @Test
    void editsAreNotReadAsAnotherType() {
        var marks = """
            List<%1$s> marks = new ArrayList<>();
            void act(String what) { marks.add(%1$s.%2$s); }
            String show() { return "" + marks; }
            """;
        var before = version(marks.formatted("java.time.LocalDate", "EPOCH"));
        before.run(journal, "go");
        before.run(journal, "go");

        assertThatThrownBy(() -> version(marks.formatted("Long", "valueOf(1)")).run(journal, ""))
                .extracting(Evolution::messages)
                .asString()
                .contains("an element was written as LocalDate, but is now long");
    }

    @Test
    void editsOfAWidenedCollectionAreNotMixedWithOlderOnes() {
        var marks = """
            List<%1$s> marks = new ArrayList<>();
            void act(String what) { marks.add(%2$s); }
            String show() { return "" + marks; }
            """;
        version(marks.formatted("Integer", "1")).run(journal, "go");
        var wider = version(marks.formatted("java.math.BigDecimal", "new java.math.BigDecimal(\"2.5\")"));
        wider.run(journal, "go");
        assertThat(wider.run(journal, "go")).isEqualTo("[1, 2.5, 2.5]");

        assertThatThrownBy(() -> version(marks.formatted("java.time.Duration", "java.time.Duration.ZERO"))
                        .run(journal, ""))
                .extracting(Evolution::messages)
                .asString()
                .contains("an element was written as BigDecimal, but is now Duration");
    }

    @Test
    void theFieldTypesOfABehaviorAreChecked() {
        var closed = """
            int count;
            static final class Closed implements Behavior {
                final %1$s until;
                Closed(%1$s until) { this.until = until; }
                @On void on(Do order) { }
                @On String on(Show question) { return "closed until " + until; }
            }
            void act(String what) { context.become(new Closed(%1$s.%2$s)); }
            String show() { return "open"; }
            """;
        refuses(
                closed.formatted("java.time.LocalDateTime", "MIN"),
                closed.formatted("java.time.Instant", "EPOCH"),
                "a behavior of shop.Cart can't be restored: until of Closed was written as LocalDateTime, but"
                        + " is now Instant");
    }

    @Test
    void theReturnTypeOfASaveStateMethodIsChecked() {
        var saved = """
            private int count;
            @SaveState %1$s save() { return count == 0 ? null : %1$s.%2$s; }
            @LoadState void load(%1$s saved) { count = 1; }
            void act(String what) { count++; }
            String show() { return "" + count; }
            """;
        refuses(
                saved.formatted("java.time.LocalDateTime", "MIN"),
                saved.formatted("java.time.Instant", "EPOCH"),
                "the state of shop.Cart can't be read back: it was written as LocalDateTime, but is now Instant");
    }

    private static final String CODEC = """
        @StableName("Moments") static final class %1$s implements dev.casty.codec.Codec<%2$s> {
            @Override public void write(dev.casty.codec.Packer out, %2$s value) { out.packInt(7); }
            @Override public %2$s read(dev.casty.codec.Unpacker in) { in.skip(); return %2$s.%3$s; }
        }
        @EncodedBy(%1$s.class) %2$s at;
        void act(String what) { at = %2$s.%3$s; }
        String show() { return "" + at; }
        """;

    @Test
    void aCustomCodecMayReadAValueThatWasWrittenWithoutOne() {
        assertThat(evolve(LOCAL, CODEC.formatted("Moments", "java.time.Instant", "EPOCH")))
                .isEqualTo("1970-01-01T00:00:00Z");
    }

    @Test
    void aValueWrittenByACustomCodecRequiresThatCodec() {
        var moments = CODEC.formatted("Moments", "java.time.Instant", "EPOCH");
        assertThat(evolve(moments, CODEC.formatted("Renamed", "java.time.Instant", "EPOCH")))
                .isEqualTo("1970-01-01T00:00:00Z");
        refuses(moments, LOCAL, "it was written as the output of Moments, but is now LocalDateTime");
        refuses(
                moments,
                CODEC.replace("@StableName(\"Moments\") ", "").formatted("Others", "java.time.Duration", "ZERO"),
                "it was written as the output of Moments, but is now the output of shop.Cart$Others");
    }
}
