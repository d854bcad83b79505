package p;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

@Actor
@Durable
public final class Payment {
    public record Charge(int cents) {}

    interface Bank {}

    interface Repository<T, I> {}

    @Target(ElementType.TYPE_USE)
    @interface Nullable {}

    private final Bank bank;
    private final Clock clock;
    private final Optional<Bank> second;
    final String account;
    int charged;

    @SuppressWarnings("CASTY-0211")
    int limit;

    /** Provided parameters may be in any position, and inaccessible to callers of {@code spec}. */
    public Payment(
            @Provided Bank bank,
            String account,
            @Provided("utc") Clock clock,
            int given,
            @Provided("second") Optional<Bank> second,
            @Provided("limit") int limit) {
        this.bank = bank;
        this.account = account;
        this.clock = clock;
        this.second = second;
        this.limit = limit + given;
    }

    Payment(
            @Provided Bank bank,
            @Provided Repository<Payment, ? super Long> payments,
            @Provided Map<String, List<? extends Bank>> banks,
            @Provided Function<?, int[]>[] all,
            @Provided @Nullable Clock base,
            @Provided Bank... others)
            throws IOException {
        this(bank, "", Clock.systemUTC(), 0, Optional.empty(), 0);
    }

    private Payment(String account, @Provided Bank bank) {
        this(bank, account, Clock.systemUTC(), 0, Optional.empty(), 0);
    }

    static Payment hidden(Bank bank) {
        return new Payment("", bank);
    }

    @On
    boolean charge(Charge msg) {
        charged += msg.cents();
        return bank != null && clock != null && second.isEmpty();
    }

    static Object use() {
        return List.of(PaymentRef.spec("DE02", 7), PaymentRef.spec());
    }
}
