package shop;

import dev.casty.annotation.*;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import java.util.UUID;

/** Has a view with every type of column, and personal data in its state, its row, its replies and its deliveries. */
@Actor
@Durable
@Keyed("account")
@RequestRetention(time = "62000d")
@Emits(value = Account.Event.class, to = Watcher.class)
public final class Account {
    public enum Tier {
        BASIC,
        @StableName("premium")
        GOLD
    }

    public record Row(
            @Indexed String city,
            @Indexed boolean even,
            @Indexed int number,
            @Indexed long cents,
            @Indexed double share,
            @Indexed Tier tier,
            @Indexed BigDecimal price,
            @Indexed Instant dueSince,
            @Indexed LocalDate day,
            @Indexed UUID card,
            String email) {
        public static Row of(int number, String email) {
            return new Row(
                    number % 3 == 0 ? null : number % 3 == 1 ? "Zürich" : "berlin",
                    number % 2 == 0,
                    number,
                    number * 10_000_000_000L,
                    number / 4.0,
                    number > 8 ? Tier.GOLD : Tier.BASIC,
                    BigDecimal.valueOf(number * 100L + 25, 2),
                    Instant.ofEpochSecond(1_500_000_000L + number, 123_000_000),
                    LocalDate.of(2019, 12, 31).plusDays(number),
                    new UUID(1, number),
                    email);
        }
    }

    /** An account whose number is not positive has no row. */
    public record Open(int number, @Required String email) {}

    public record Greet() {}

    public record Announce() {}

    public record Forget(boolean deletes) {}

    public sealed interface Event {}

    @SubtypeName("Published")
    public record Announced(int number) implements Event {}

    int number;
    String email;

    Account(String name) {}

    @View(version = 2)
    Optional<Row> row() {
        return number > 0 ? Optional.of(Row.of(number, email)) : Optional.empty();
    }

    @On
    String open(Open order) {
        number = order.number();
        email = order.email();
        return "opened for " + email;
    }

    @On
    void greet(Greet order, AccountContext ctx) {
        ctx.deliverTo(GatewayRef.of(ctx, "mail")).send(new Gateway.Mail(email));
    }

    @On
    void announce(Announce order, AccountContext ctx) {
        ctx.emit(new Announced(number));
    }

    @On
    void forget(Forget order, AccountContext ctx) {
        email = null;
        ctx.erase();
        if (order.deletes()) {
            ctx.deleteState();
        }
    }
}
