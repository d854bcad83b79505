package dev.casty.postgres;

import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Queryable;
import dev.casty.annotation.Sensitive;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Year;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A queryable actor with a field of every supported type. */
@Actor
@Durable
@Queryable
final class Assortment {
    record Fill(AccountRef account) {}

    record Close(String reason) {}

    enum Size {
        SMALL,
        LARGE
    }

    sealed interface Payment {}

    record Card(@Sensitive String number, String holder) implements Payment {}

    record Cash() implements Payment {}

    record Place(int row, char seat) {}

    boolean open = true;
    long large;
    float half = 0.5f;
    char letter;

    @Nullable
    String nothing;

    String text = "";
    Size size = Size.SMALL;
    BigInteger huge = BigInteger.ZERO;
    BigDecimal price = BigDecimal.ZERO;
    UUID id = new UUID(0, 0);
    Instant at = Instant.EPOCH;
    Duration time = Duration.ZERO;
    LocalDate day = LocalDate.EPOCH;
    Year year = Year.of(2000);
    byte[] bytes = {};
    int[] numbers = {};
    Optional<String> some = Optional.empty();
    OptionalInt none = OptionalInt.empty();
    List<Payment> payments = new ArrayList<>();
    Map<Integer, List<Instant>> byNumber = new TreeMap<>();
    Map<Place, String> byPlace = Map.of();
    Map<LocalDate, Size> byDay = new TreeMap<>();
    Deque<String> queue = new ArrayDeque<>();

    @Nullable
    AccountRef account;

    @Sensitive
    String secret = "nobody's business";

    @On
    void fill(Fill msg) {
        large = Long.MAX_VALUE;
        letter = 'x';
        text = "\"quoted\" \\ \n \0 \ud83d \ud83d\ude00";
        size = Size.LARGE;
        huge = BigInteger.TEN.pow(30);
        price = new BigDecimal("12.50");
        id = new UUID(1, 2);
        at = Instant.parse("2026-12-24T18:00:00.5Z");
        time = Duration.ofMinutes(90);
        day = LocalDate.of(2026, 12, 24);
        year = Year.of(2026);
        bytes = new byte[] {0, -1};
        numbers = new int[] {1, 2};
        some = Optional.of("a");
        payments.add(new Card("4711", "Ada"));
        payments.add(new Cash());
        byNumber.put(7, List.of(Instant.EPOCH));
        byPlace = Map.of(new Place(3, 'b'), "Ada");
        byDay.put(day, Size.SMALL);
        queue.add("first");
        queue.add("second");
        account = msg.account();
    }

    @On
    void close(Close msg, AssortmentContext ctx) {
        ctx.become(new Closed(msg.reason()));
    }

    record Closed(String reason) implements Behavior {
        @On
        void close(Close msg) {}
    }
}
