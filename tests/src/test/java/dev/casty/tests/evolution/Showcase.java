package dev.casty.tests.evolution;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.EncodedBy;
import dev.casty.annotation.On;
import dev.casty.codec.Codec;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Currency;
import java.util.Deque;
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
import org.jspecify.annotations.Nullable;

/** Has a field of every type that takes part in the schema check. */
@Actor
@Durable
final class Showcase {
    record Look() {}

    enum Colour {
        RED,
        GREEN
    }

    enum Light {
        GREEN,
        RED,
        YELLOW
    }

    record Point(int x, int y) {}

    record Wide(long y, long x, @Nullable String name) {}

    record Narrow(int x) {}

    record Other(String x) {}

    sealed interface Shape {}

    record Dot(int size) implements Shape {}

    record Line(int size) implements Shape {}

    sealed interface Form {}

    static final class Forms {
        record Dot(long size) implements Form {}

        private Forms() {}
    }

    static final class CurrencyCodec implements Codec<Currency> {
        @Override
        public void write(Packer out, Currency value) {
            out.packString(value.getCurrencyCode());
        }

        @Override
        public Currency read(Unpacker in) {
            return Currency.getInstance(in.unpackString());
        }
    }

    boolean flag;

    @Nullable
    Boolean boxedFlag;

    byte small;

    @Nullable
    Byte boxedSmall;

    short middle;
    char letter;

    @Nullable
    Character boxedLetter;

    int number;

    @Nullable
    Integer boxedNumber;

    long large;

    @Nullable
    Long boxedLarge;

    float ratio;
    double precise;

    @Nullable
    Double boxedPrecise;

    @Nullable
    BigInteger huge;

    @Nullable
    BigDecimal price;

    @Nullable
    String text;

    @Nullable
    URI page;

    @Nullable
    UUID id;

    @Nullable
    OptionalInt maybeInt;

    @Nullable
    OptionalLong maybeLong;

    @Nullable
    OptionalDouble maybeDouble;

    @Nullable
    Optional<Integer> maybeNumber;

    @Nullable
    Optional<String> maybeText;

    byte @Nullable [] bytes;
    short @Nullable [] shorts;
    char @Nullable [] letters;
    int @Nullable [] ints;
    long @Nullable [] longs;
    float @Nullable [] floats;
    double @Nullable [] doubles;
    String @Nullable [] texts;

    @Nullable
    List<Integer> numbers;

    @Nullable
    ArrayList<Integer> arrayOfNumbers;

    @Nullable
    Collection<Long> anyNumbers;

    @Nullable
    Set<Integer> setOfNumbers;

    @Nullable
    HashSet<Long> setOfLarge;

    @Nullable
    TreeSet<Integer> sortedNumbers;

    @Nullable
    Deque<Integer> queueOfNumbers;

    @Nullable
    List<String> names;

    @Nullable
    List<Byte> smallNumbers;

    @Nullable
    Map<String, Integer> counts;

    @Nullable
    HashMap<String, Long> largeCounts;

    @Nullable
    TreeMap<String, Integer> sortedCounts;

    @Nullable
    Map<Integer, String> byNumber;

    @Nullable
    Colour colour;

    @Nullable
    Light light;

    @Nullable
    EnumSet<Colour> colours;

    @Nullable
    Map<Colour, Integer> byColour;

    @Nullable
    Point point;

    @Nullable
    Wide wide;

    @Nullable
    Narrow narrow;

    @Nullable
    Other other;

    @Nullable
    Set<Point> points;

    @Nullable
    Set<Wide> widePoints;

    @Nullable
    Set<Narrow> narrowPoints;

    @Nullable
    LinkedHashMap<Point, Integer> byPoint;

    @Nullable
    LinkedHashMap<Narrow, Integer> byNarrow;

    @Nullable
    Shape shape;

    @Nullable
    Form form;

    @EncodedBy(CurrencyCodec.class)
    @Nullable
    Currency currency;

    @Nullable
    Duration duration;

    @Nullable
    Instant instant;

    @Nullable
    LocalDate date;

    @Nullable
    LocalDateTime dateTime;

    @Nullable
    LocalTime time;

    @Nullable
    MonthDay monthDay;

    @Nullable
    OffsetDateTime offsetDateTime;

    @Nullable
    OffsetTime offsetTime;

    @Nullable
    Period period;

    @Nullable
    Year year;

    @Nullable
    YearMonth yearMonth;

    @Nullable
    ZoneId zone;

    @Nullable
    ZoneOffset offset;

    @Nullable
    ZonedDateTime zonedDateTime;

    @On
    void look(Look question) {}
}
