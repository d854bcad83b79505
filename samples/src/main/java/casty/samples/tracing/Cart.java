package casty.samples.tracing;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** One customer's cart. Its messages and replies are sent only after its changes are in the journal. */
@Actor
@Durable
final class Cart {
    record Order(String article, int cents) {}

    record Paid(String article) {}

    record AskForReview(String article) {}

    record GetOrders() {}

    private final TillRef till;
    private final MailRef mail;

    List<String> orders = new ArrayList<>();

    Cart(TillRef till, MailRef mail) {
        this.till = till;
        this.mail = mail;
    }

    @On
    void order(Order order, CartContext ctx) {
        orders.add(order.article());
        ctx.deliverTo(till).send(new Till.Charge(order.article(), order.cents()));
    }

    @On
    void paid(Paid paid, CartContext ctx) {
        ctx.schedule(Duration.ofMillis(20), new AskForReview(paid.article()));
    }

    @On
    void askForReview(AskForReview event) {
        mail.send(new Mail.Send("How is your " + event.article() + "?"));
    }

    @On
    List<String> orders(GetOrders question) {
        return List.copyOf(orders);
    }
}
