package bank;

import dev.casty.annotation.*;
import java.util.ArrayList;
import java.util.List;

/**
 * Has a handler that Casty may repeat. It pays 10 cents to the wallet or tab of the same name, and then needs an
 * external service.
 */
@Actor
@Durable
@Keyed("employer")
@RequestRetention(time = "62000d")
public final class Employer {
    public enum Way {
        ONCE,
        ONCE_TO_TAB,
        READ_AND_DELIVER,
        PLAIN_ASK,
        CAUGHT_ASK,
        SEND_AND_READ
    }

    public record Wage(Way way, Order order) {}

    /** Delivers the wage to this actor. */
    public record Approve(Wage wage) {}

    public record SendMail(int number) {}

    public record GetPaid() {}

    public record GetLastMail() {}

    private final String name;
    private final World world;
    List<Order> paid = new ArrayList<>();
    Clerk.Mailed lastMail = new Clerk.Mailed(0, 0);

    Employer(String name, @Provided World world) {
        this.name = name;
        this.world = world;
    }

    @On
    void approve(Approve order, EmployerContext ctx) {
        ctx.deliverTo(EmployerRef.of(ctx, name)).send(order.wage());
    }

    @On
    void pay(Wage wage, EmployerContext ctx) {
        var wallet = WalletRef.of(ctx, name);
        var credit = new Wallet.Book(10);
        try {
            switch (wage.way()) {
                case ONCE -> wallet.once(wage.order().id()).ask(credit);
                case ONCE_TO_TAB -> TabRef.of(ctx, name).once(wage.order().id()).ask(new Tab.Add(10));
                case READ_AND_DELIVER -> {
                    wallet.ask(new Wallet.Read());
                    ctx.deliverTo(wallet).send(credit);
                }
                case PLAIN_ASK, CAUGHT_ASK -> wallet.ask(credit);
                case SEND_AND_READ -> {
                    wallet.send(credit);
                    wallet.ask(new Wallet.Read());
                }
            }
        } catch (RuntimeException e) {
            if (wage.way() != Way.CAUGHT_ASK) {
                throw e;
            }
        } finally {
            world.facts.put("asked-" + name, "");
        }
        world.facts.put("payslip-" + name, "");
        paid.add(wage.order());
    }

    @On
    void sendMail(SendMail order, EmployerContext ctx) {
        ctx.deliverTo(ClerkRef.of(ctx, name)).send(new Clerk.Mail(order.number()));
    }

    @On
    void mailed(Clerk.Mailed mail) {
        lastMail = mail;
    }

    @On
    List<Order> paid(GetPaid query) {
        return List.copyOf(paid);
    }

    @On
    Clerk.Mailed lastMail(GetLastMail query) {
        return lastMail;
    }
}
