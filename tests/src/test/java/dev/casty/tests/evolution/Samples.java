package dev.casty.tests.evolution;

import dev.casty.tests.evolution.Showcase.Colour;
import dev.casty.tests.evolution.Showcase.Light;
import dev.casty.tests.evolution.Showcase.Narrow;
import dev.casty.tests.evolution.Showcase.Other;
import dev.casty.tests.evolution.Showcase.Point;
import dev.casty.tests.evolution.Showcase.Wide;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Currency;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** Sample values for the fields of {@link Showcase}: typical ones, and extremes that fit no other type. */
final class Samples {
    private static final Map<String, List<?>> VALUES = Map.ofEntries(
            field("flag", List.of(true)),
            field("boxedFlag", List.of(false)),
            field("small", List.of(Byte.MIN_VALUE, Byte.MAX_VALUE)),
            field("boxedSmall", List.of((byte) -1)),
            field("middle", List.of(Short.MIN_VALUE, Short.MAX_VALUE)),
            field("letter", List.of('a', Character.MAX_VALUE)),
            field("boxedLetter", List.of(Character.MAX_VALUE)),
            field("number", List.of(7, -1, Integer.MIN_VALUE, Integer.MAX_VALUE)),
            field("boxedNumber", List.of(Integer.MIN_VALUE, Integer.MAX_VALUE)),
            field("large", List.of(7L, Long.MIN_VALUE, Long.MAX_VALUE)),
            field("boxedLarge", List.of(Long.MIN_VALUE, Long.MAX_VALUE)),
            field("ratio", List.of(7f, 0.1f, Float.MAX_VALUE)),
            field("precise", List.of(7d, 0.1, Double.MAX_VALUE)),
            field("boxedPrecise", List.of(0.1)),
            field("huge", List.of(BigInteger.TWO, BigInteger.TWO.pow(80))),
            field("price", List.of(new BigDecimal("7.01"))),
            field("text", List.of("RED", "UTC", "no name: of anything")),
            field("page", List.of(URI.create("https://casty.dev"))),
            field("id", List.of(new UUID(7, 7))),
            field("maybeInt", List.of(OptionalInt.of(Integer.MAX_VALUE), OptionalInt.empty())),
            field("maybeLong", List.of(OptionalLong.of(Long.MAX_VALUE))),
            field("maybeDouble", List.of(OptionalDouble.of(0.1))),
            field("maybeNumber", List.of(Optional.of(Integer.MAX_VALUE), Optional.empty())),
            field("maybeText", List.of(Optional.of("no name"))),
            field("bytes", List.of(new byte[] {7, 7, -1})),
            field("shorts", List.of(new short[] {7, 7, Short.MIN_VALUE})),
            field("letters", List.of(new char[] {'a', 'a', Character.MAX_VALUE})),
            field("ints", List.of(new int[] {7, 7, Integer.MIN_VALUE, Integer.MAX_VALUE})),
            field("longs", List.of(new long[] {7, 7, Long.MIN_VALUE, Long.MAX_VALUE})),
            field("floats", List.of(new float[] {0.1f, 0.1f})),
            field("doubles", List.of(new double[] {0.1, 0.1})),
            field("texts", List.of((Object) new String[] {"a", "a"})),
            field("numbers", List.of(List.of(Integer.MAX_VALUE, Integer.MAX_VALUE))),
            field("arrayOfNumbers", List.of(new ArrayList<>(List.of(Integer.MAX_VALUE, Integer.MAX_VALUE)))),
            field("anyNumbers", List.of(List.of(Long.MAX_VALUE, Long.MAX_VALUE))),
            field("setOfNumbers", List.of(Set.of(7, Integer.MAX_VALUE))),
            field("setOfLarge", List.of(new HashSet<>(List.of(7L, Long.MAX_VALUE)))),
            field("sortedNumbers", List.of(new TreeSet<>(List.of(7, Integer.MAX_VALUE)))),
            field("queueOfNumbers", List.of(new ArrayDeque<>(List.of(Integer.MAX_VALUE, Integer.MAX_VALUE)))),
            field("names", List.of(List.of("a", "a"))),
            field("smallNumbers", List.of(List.of((byte) 7, (byte) 7))),
            field("counts", List.of(Map.of("a", Integer.MAX_VALUE))),
            field("largeCounts", List.of(new HashMap<>(Map.of("a", Long.MAX_VALUE)))),
            field("sortedCounts", List.of(new TreeMap<>(Map.of("a", Integer.MAX_VALUE)))),
            field("byNumber", List.of(Map.of(7, "a"))),
            field("colour", List.of(Colour.RED, Colour.GREEN)),
            field("light", List.of(Light.RED, Light.YELLOW)),
            field("colours", List.of(EnumSet.allOf(Colour.class))),
            field("byColour", List.of(Map.of(Colour.RED, 7))),
            field("point", List.of(new Point(1, 2))),
            field("wide", List.of(new Wide(Long.MAX_VALUE, Long.MAX_VALUE, "a"))),
            field("narrow", List.of(new Narrow(1))),
            field("other", List.of(new Other("a"))),
            field("points", List.of(Set.of(new Point(1, 1), new Point(1, 2)))),
            field("widePoints", List.of(Set.of(new Wide(1, 1, "a"), new Wide(1, 1, "b")))),
            field("narrowPoints", List.of(Set.of(new Narrow(1), new Narrow(2)))),
            field("byPoint", List.of(new LinkedHashMap<>(Map.of(new Point(1, 1), 1, new Point(1, 2), 2)))),
            field("byNarrow", List.of(new LinkedHashMap<>(Map.of(new Narrow(1), 1)))),
            field("shape", List.of(new Showcase.Dot(7), new Showcase.Line(7))),
            field("form", List.of(new Showcase.Forms.Dot(Long.MAX_VALUE))),
            field("currency", List.of(Currency.getInstance("EUR"))),
            field("duration", List.of(Duration.ofSeconds(7, 7))),
            field("instant", List.of(Instant.ofEpochSecond(7, 7))),
            field("date", List.of(LocalDate.ofEpochDay(7))),
            field("dateTime", List.of(LocalDateTime.of(1970, 1, 8, 0, 0, 0, 7))),
            field("time", List.of(LocalTime.ofNanoOfDay(7))),
            field("monthDay", List.of(MonthDay.of(7, 7))),
            field("offsetDateTime", List.of(Instant.EPOCH.atOffset(ZoneOffset.UTC))),
            field("offsetTime", List.of(LocalTime.NOON.atOffset(ZoneOffset.UTC))),
            field("period", List.of(Period.of(7, 7, 7))),
            field("year", List.of(Year.of(7))),
            field("yearMonth", List.of(YearMonth.of(7, 7))),
            field("zone", List.of(ZoneId.of("Europe/Berlin"))),
            field("offset", List.of(ZoneOffset.ofTotalSeconds(7))),
            field("zonedDateTime", List.of(Instant.EPOCH.atZone(ZoneId.of("UTC")))));

    private Samples() {}

    /** Avoids type inference, because dozens of {@code Map.entry} calls in one expression take seconds to compile. */
    private static Map.Entry<String, List<?>> field(String name, List<?> values) {
        return Map.entry(name, values);
    }

    static List<?> of(String field) {
        return VALUES.get(field);
    }
}
