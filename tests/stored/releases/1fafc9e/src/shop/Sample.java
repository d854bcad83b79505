package shop;

import dev.casty.annotation.EncodedBy;
import dev.casty.annotation.StableName;
import dev.casty.codec.Codec;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.*;
import java.util.*;

/** A value of each kind, because the journal stores a different type signature for each. */
public record Sample(int number, Numbers numbers, Times times, Containers containers, Others others) {
    public record Numbers(
            boolean truth,
            byte tiny,
            short small,
            char letter,
            long large,
            float single,
            double twice,
            Integer boxed,
            Long absent,
            BigDecimal price,
            BigInteger huge,
            OptionalInt some,
            OptionalLong none,
            OptionalDouble half) {}

    public record Times(
            Duration duration,
            Instant instant,
            LocalDate date,
            LocalDateTime local,
            LocalTime time,
            MonthDay birthday,
            OffsetDateTime offset,
            OffsetTime offsetTime,
            Period period,
            Year year,
            YearMonth month,
            ZoneId zone,
            ZoneOffset zoneOffset,
            ZonedDateTime zoned) {}

    public record Containers(
            List<String> list,
            Set<Integer> set,
            Map<String, List<Long>> map,
            TreeMap<String, Integer> sorted,
            Deque<String> deque,
            PriorityQueue<Integer> queue,
            EnumSet<Colour> colours,
            EnumMap<Colour, String> names,
            Optional<String> optional,
            byte[] bytes,
            int[] ints,
            double[] doubles,
            String[][] table) {}

    public record Others(
            String text,
            UUID id,
            URI address,
            Colour colour,
            List<Payment> payments,
            Tree tree,
            Pair<String, Instant> pair,

            @StableName("money") @EncodedBy(CurrencyCodec.class)
            Currency currency) {}

    public enum Colour {
        RED,
        @StableName("VERT")
        GREEN
    }

    public sealed interface Payment {}

    public record Card(String holder, YearMonth until) implements Payment {}

    @StableName("Bill")
    public record Invoice(int days) implements Payment {}

    public record Cash() implements Payment {}

    public record Tree(String name, List<Tree> branches) {}

    public record Pair<A, B>(A first, B second) {}

    public static final class CurrencyCodec implements Codec<Currency> {
        @Override
        public void write(Packer out, Currency value) {
            out.packString(value.getCurrencyCode());
        }

        @Override
        public Currency read(Unpacker in) {
            return Currency.getInstance(in.unpackString());
        }
    }

    public static Sample of(int n) {
        var local = LocalDateTime.of(2020, 2, 29, 23, 59, 58, 123_456_789).plusDays(n);
        var offset = ZoneOffset.ofHoursMinutes(5, 30);
        var instant = local.toInstant(offset);
        return new Sample(
                n,
                new Numbers(
                        true,
                        (byte) -128,
                        (short) 32_767,
                        '\u00df',
                        Long.MIN_VALUE + 1000 + n,
                        0.1f,
                        Double.NaN,
                        n,
                        null,
                        new BigDecimal("-12.500"),
                        BigInteger.TWO.pow(100).add(BigInteger.valueOf(n)),
                        OptionalInt.of(n),
                        OptionalLong.empty(),
                        OptionalDouble.of(0.5)),
                new Times(
                        Duration.ofSeconds(-5, 7),
                        instant,
                        local.toLocalDate(),
                        local,
                        local.toLocalTime(),
                        MonthDay.of(2, 29),
                        local.atOffset(offset),
                        local.toLocalTime().atOffset(offset),
                        Period.of(1, -2, 3),
                        Year.of(1999),
                        YearMonth.of(2001, 12),
                        ZoneId.of("Europe/Lisbon"),
                        offset,
                        local.atZone(ZoneId.of("Asia/Tokyo"))),
                new Containers(
                        List.of("a", "", "a"),
                        new TreeSet<>(Set.of(1, 300, 70_000)),
                        Map.of("k", List.of(1L, 1L << 40)),
                        new TreeMap<>(Map.of("z", 1, "a", 2)),
                        new ArrayDeque<>(List.of("first", "last")),
                        new PriorityQueue<>(List.of(3)),
                        EnumSet.of(Colour.GREEN),
                        new EnumMap<>(Map.of(Colour.RED, "red")),
                        Optional.of("there"),
                        new byte[] {0, -1, (byte) n},
                        new int[] {-1, n},
                        new double[] {1.5},
                        new String[][] {{"x", null}, {}}),
                new Others(
                        "tea \u8336 \ud83c\udf75 " + n,
                        new UUID(7, n),
                        URI.create("urn:shop:" + n),
                        Colour.GREEN,
                        List.of(new Card("Ada", YearMonth.of(2030, 1)), new Invoice(30), new Cash()),
                        new Tree("root", List.of(new Tree("leaf", List.of()))),
                        new Pair<>("at", instant),
                        Currency.getInstance("CHF")));
    }

    /** Returns its number if all components are as {@link #of} created them. */
    public String checked() {
        return Text.of(this).equals(Text.of(of(number))) ? "" + number : "another sample: " + Text.of(this);
    }
}
