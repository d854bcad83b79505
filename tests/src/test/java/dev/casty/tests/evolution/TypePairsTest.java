package dev.casty.tests.evolution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Changes a field between random pairs of types, and checks that the stored value either keeps its meaning or is
 * rejected with a clear error. Values are compared as text, which is the same for equivalent values.
 */
@Slow
class TypePairsTest {
    private static final long PAIRS = Depth.of(25, 100, 10_000);
    /** The number of pairs that share a wrapper type, and therefore one compilation. */
    private static final int PAIRS_OF_A_KIND = 500;

    /** For each type, a Java expression that the actor assigns to its field. */
    private static final Map<String, String> VALUES = new LinkedHashMap<>();

    static {
        VALUES.put("Boolean", "true");
        VALUES.put("Byte", "(byte) 7");
        VALUES.put("Short", "(short) 7");
        VALUES.put("Character", "(char) 7");
        VALUES.put("Integer", "7");
        VALUES.put("Long", "7L");
        VALUES.put("Float", "7f");
        VALUES.put("Double", "7d");
        VALUES.put("String", "\"RED\"");
        VALUES.put("java.math.BigInteger", "java.math.BigInteger.TWO.pow(80)");
        VALUES.put("java.math.BigDecimal", "new java.math.BigDecimal(\"7.0\")");
        VALUES.put("java.net.URI", "java.net.URI.create(\"UTC\")");
        VALUES.put("UUID", "new UUID(7, 7)");
        VALUES.put("OptionalInt", "OptionalInt.of(7)");
        VALUES.put("byte[]", "new byte[] {7, 7}");
        VALUES.put("int[]", "new int[] {7, 7}");
        VALUES.put("char[]", "new char[] {7, 7}");
        VALUES.put("Colour", "Colour.RED");
        VALUES.put("Zone", "Zone.UTC");
        VALUES.put("Point", "new Point(7)");
        VALUES.put("Shape", "new Point(7)");
        VALUES.put("Map<String, Integer>", "new HashMap<>(Map.of(\"x\", 7))");
        VALUES.put("java.time.Duration", "java.time.Duration.ofSeconds(7, 7)");
        VALUES.put("java.time.Instant", "java.time.Instant.ofEpochSecond(7, 7)");
        VALUES.put("java.time.LocalDate", "java.time.LocalDate.ofEpochDay(7)");
        VALUES.put("java.time.LocalDateTime", "java.time.LocalDateTime.of(1970, 1, 8, 0, 0, 0, 7)");
        VALUES.put("java.time.LocalTime", "java.time.LocalTime.ofNanoOfDay(7)");
        VALUES.put("java.time.MonthDay", "java.time.MonthDay.of(7, 7)");
        VALUES.put(
                "java.time.OffsetDateTime",
                "java.time.LocalDateTime.of(1970, 1, 8, 0, 0).atOffset(java.time.ZoneOffset.UTC)");
        VALUES.put("java.time.OffsetTime", "java.time.OffsetTime.of(7, 7, 7, 7, java.time.ZoneOffset.UTC)");
        VALUES.put("java.time.Period", "java.time.Period.of(7, 7, 7)");
        VALUES.put("java.time.Year", "java.time.Year.of(7)");
        VALUES.put("java.time.YearMonth", "java.time.YearMonth.of(7, 7)");
        VALUES.put("java.time.ZoneId", "java.time.ZoneId.of(\"UTC\")");
        VALUES.put("java.time.ZoneOffset", "java.time.ZoneOffset.ofTotalSeconds(7)");
        VALUES.put("java.time.ZonedDateTime", "java.time.Instant.EPOCH.atZone(java.time.ZoneId.of(\"UTC\"))");
    }

    /** Wrappers for a field, as pairs of format strings for the type and the value. */
    private static final List<List<String>> WRAPPINGS = List.of(
            List.of("%s", "%s"),
            List.of("List<%s>", "new ArrayList<>(List.of(%s))"),
            List.of("Optional<%s>", "Optional.of(%s)"),
            List.of("Map<String, %s>", "new HashMap<>(Map.of(\"k\", %s))"),
            List.of("Box<%s>", "new Box<>(%s)"));

    private static final String SOURCE = """
        enum Colour { RED, GREEN }
        enum Zone { UTC, GMT }
        sealed interface Shape {}
        record Point(int x) implements Shape {}
        record Box<T>(T held) {}
        %1$s value;
        void act(String what) { value = %2$s; }
        String show() { return text(value); }
        static String text(Object value) {
            return switch (value) {
                case Character c -> "" + (int) c;
                case Number n -> new java.math.BigDecimal(n.toString()).stripTrailingZeros().toPlainString();
                case byte[] bytes -> text(java.util.stream.IntStream.range(0, bytes.length).mapToObj(i -> bytes[i]).toList());
                case int[] ints -> text(Arrays.stream(ints).boxed().toList());
                case char[] chars -> text(new String(chars).chars().boxed().toList());
                case OptionalInt some -> text(List.of(some.getAsInt()));
                case Optional<?> some -> text(some.stream().toList());
                case Collection<?> all -> "" + all.stream().map(each -> text(each)).toList();
                case Map<?, ?> map -> "map " + text(map.keySet()) + text(map.values());
                case Box<?> box -> "box " + text(box.held());
                default -> "" + value;
            };
        }
        """;

    @TempDir
    Path folder;

    @Test
    void aValueReadAsAnotherTypeKeepsItsMeaningOrIsRejected() {
        Seeds.once(seed -> {
            var types = new ArrayList<>(VALUES.keySet());
            var random = new Random(seed);
            for (long left = PAIRS; left > 0; left -= PAIRS_OF_A_KIND) {
                // The first batch uses unwrapped types. All pairs in a batch share one wrapper.
                var wrapping = WRAPPINGS.get(left == PAIRS ? 0 : random.nextInt(WRAPPINGS.size()));
                var versions = versions(types, wrapping);
                for (int pair = 0; pair < PAIRS_OF_A_KIND; pair++) {
                    var written = types.get(random.nextInt(types.size()));
                    var read = types.get(random.nextInt(types.size()));
                    requireRightOrRefused(versions, wrapping.getFirst(), written, read);
                }
            }
        });
    }

    private Map<String, Version> versions(List<String> types, List<String> wrapping) {
        var sources = new LinkedHashMap<String, String>();
        for (int i = 0; i < types.size(); i++) {
            var value = wrapping.getLast().formatted(VALUES.get(types.get(i)));
            sources.put("Cart" + i, SOURCE.formatted(wrapping.getFirst().formatted(types.get(i)), value));
        }
        var compiled = Version.allOf(folder, "@StableName(\"shop.Cart\") @SuppressWarnings(\"CASTY-0209\")", sources);
        var versions = new LinkedHashMap<String, Version>();
        for (int i = 0; i < types.size(); i++) {
            versions.put(types.get(i), compiled.get("Cart" + i));
        }
        return versions;
    }

    private static void requireRightOrRefused(
            Map<String, Version> versions, String wrapping, String written, String read) {
        var journal = new MemoryJournal();
        var right = versions.get(written).run(journal, "go");
        String shown;
        try {
            shown = versions.get(read).run(journal, "");
        } catch (RuntimeException refused) {
            assertThat(written).as("refused: " + Evolution.messages(refused)).isNotEqualTo(read);
            assertThat(Evolution.messages(refused)).contains("the field value of shop.Cart can't be read back");
            return;
        }
        assertThat(shown)
                .as(wrapping + " of " + written + " read as one of " + read)
                .isEqualTo(right);
    }
}
