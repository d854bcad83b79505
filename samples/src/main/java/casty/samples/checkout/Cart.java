package casty.samples.checkout;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.time.Duration;

// region cart
/** One customer's order. It resumes after a crash, and deletes its state when it is finished. */
@Actor
@Durable
@Keyed(value = "order", idle = "1s")
final class Cart {
    static final int PRICE = 1_999; // cents

    private static final Duration EXPIRY = Duration.ofSeconds(2);

    enum Stage {
        EMPTY,
        OPEN,
        CHECKED_OUT
    }

    record Take(int teapots) {}

    record CheckOut() {}

    record Held(boolean isEnough) {}

    record Payment(boolean isAccepted) {}

    record Expire() {}

    record GetStage() {}

    private final int number;

    Stage stage = Stage.EMPTY;
    int teapots;
    boolean isHeld;

    Cart(int number) {
        this.number = number;
    }

    @On
    void take(Take order, CartContext ctx) {
        if (stage == Stage.EMPTY) {
            stage = Stage.OPEN;
            teapots = order.teapots();
            ctx.deliverTo(StockRef.of(ctx)).send(new Stock.Hold(ctx.self(), teapots));
        }
    }

    @On
    Stage checkOut(CheckOut order, CartContext ctx) {
        if (stage == Stage.OPEN) {
            stage = Stage.CHECKED_OUT;
            ctx.cancelReminder("expiry");
            payWhatIsHeld(ctx);
        }
        return stage;
    }

    @On
    void held(Held answer, CartContext ctx) {
        isHeld = answer.isEnough();
        if (!isHeld) {
            ctx.deleteState(); // sold out
        } else if (stage == Stage.OPEN) {
            ctx.remind("expiry", EXPIRY, new Expire());
        }
        payWhatIsHeld(ctx);
    }

    private void payWhatIsHeld(CartContext ctx) {
        if (isHeld && stage == Stage.CHECKED_OUT) {
            var till = TillRef.of(ctx, number % Till.COUNT);
            ctx.deliverTo(till).send(new Till.Charge(ctx.self().path(), teapots * PRICE));
        }
    }

    @On
    void paid(Payment payment, CartContext ctx) {
        if (payment.isAccepted()) {
            ctx.deliverTo(StockRef.of(ctx)).send(new Stock.Deliver(ctx.self()));
        } else {
            ctx.compensate(StockRef.of(ctx)).send(new Stock.Release(ctx.self()));
        }
        ctx.deleteState();
    }

    @On
    void expire(Expire event, CartContext ctx) {
        ctx.compensate(StockRef.of(ctx)).send(new Stock.Release(ctx.self()));
        ctx.deleteState();
    }

    @On
    Stage stage(GetStage question) {
        return stage;
    }
}
// endregion cart
