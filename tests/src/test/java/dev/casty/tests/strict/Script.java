package dev.casty.tests.strict;

import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The code that a test gives its actors, and the state of the outside world. */
final class Script {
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
    int mails;

    void mail() {
        if (isMailDown) {
            throw new IllegalStateException("the mail server is down");
        }
        mails++;
    }

    static void ignoringFailure(Runnable code) {
        try {
            code.run();
        } catch (RuntimeException e) {
            // as a careless handler does
        }
    }
}
