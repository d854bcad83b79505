package dev.casty.tests.strict;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The code that a test gives its actors, and the state of the outside world. */
final class Script {
    /** For the actors that must have no {@code @Provided} dependency. Tests run one at a time. */
    private static final AtomicReference<Script> CURRENT = new AtomicReference<>();

    /** The keys with which the card is charged. */
    final Set<String> charges = new HashSet<>();

    Consumer<PayrollContext> payroll = ctx -> {};
    Consumer<ClerkContext> reversal = ctx -> {};
    Consumer<PaymentContext> afterRefund = ctx -> {};
    Consumer<SaleContext> lastUndo = ctx -> {};
    Consumer<EmployerContext> wage = ctx -> {};
    Consumer<ClerkContext> errand = ctx -> {};
    Consumer<SaleContext> start = ctx -> {};
    BiConsumer<SaleContext, String> step = (ctx, id) -> {};
    BiConsumer<SaleContext, String> undo = (ctx, id) -> {};
    Consumer<SaleContext> confirmation = ctx -> {};
    Consumer<SaleContext> last = ctx -> {};

    boolean isMailDown;
    boolean areAccountsBroken;
    boolean areAccountsPaused;
    boolean areResponsesLost;
    boolean isCardDeclined;
    boolean isClosedAccountOpen;
    int mails;

    static Script install() {
        var script = new Script();
        CURRENT.set(script);
        return script;
    }

    static Script current() {
        return Objects.requireNonNull(CURRENT.get());
    }

    void charge(String key) {
        if (isCardDeclined) {
            throw new IllegalArgumentException("declined");
        }
        charges.add(key);
        if (areResponsesLost) {
            throw new IllegalStateException("read timed out");
        }
    }

    void mail() {
        if (isMailDown) {
            throw new IllegalStateException("the mail server is down");
        }
        mails++;
    }

    static void ignoringFailure(Runnable code) {
        try {
            code.run();
        } catch (RuntimeException _) {
            // as a careless handler does
        }
    }
}
