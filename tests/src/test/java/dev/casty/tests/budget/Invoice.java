package dev.casty.tests.budget;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** Depends on a service that may be down. */
@Actor
@Durable
@Keyed("budget.invoice")
final class Invoice {
    record Issue() {}

    record Remind() {}

    private final int number;

    Invoice(int number) {
        this.number = number;
    }

    @On
    void issue(Issue order, InvoiceContext ctx) {
        ctx.deliverTo(MailerRef.of(ctx, number)).send(new Mailer.Bill());
    }

    @On
    void remind(Remind order, InvoiceContext ctx) {
        ctx.deliverTo(MailerRef.of(ctx, number)).send(new Mailer.Reminder());
    }
}
