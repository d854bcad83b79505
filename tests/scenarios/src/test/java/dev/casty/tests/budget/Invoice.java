package dev.casty.tests.budget;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Retry;
import java.time.Duration;

/** Depends on a service that may be down. */
@Actor
@Durable
@Keyed("budget.invoice")
final class Invoice {
    record Issue() {}

    record Remind() {}

    record Print(PrinterRef printer) {}

    record IssueAndDelete() {}

    record Schedule() {}

    record Due() {}

    record ScheduleFee(Duration delay) {}

    record Fee() {}

    record Read() {}

    record Erase() {}

    private final int number;
    private final transient Service service;

    Invoice(int number, @Provided Service service) {
        this.number = number;
        this.service = service;
    }

    @On
    void issue(Issue order, InvoiceContext ctx) {
        ctx.deliverTo(MailerRef.of(ctx, number)).send(new Mailer.Bill());
    }

    @On
    void remind(Remind order, InvoiceContext ctx) {
        ctx.deliverTo(MailerRef.of(ctx, number)).send(new Mailer.Reminder());
    }

    @On
    void print(Print order, InvoiceContext ctx) {
        ctx.deliverTo(order.printer()).send(new Printer.Print(number));
    }

    @On
    void issueAndDelete(IssueAndDelete order, InvoiceContext ctx) {
        issue(new Issue(), ctx);
        ctx.deleteState();
    }

    @On
    void schedule(Schedule order, InvoiceContext ctx) {
        ctx.remind("due", Duration.ofMillis(1), new Due());
    }

    @On
    @Retry(initialBackoff = "1s", maxBackoff = "10s")
    void due(Due reminder) {
        service.call(number);
    }

    @On
    void scheduleFee(ScheduleFee order, InvoiceContext ctx) {
        ctx.remind("fee", order.delay(), new Fee());
    }

    @On
    @Retry(initialBackoff = "1h", maxBackoff = "1h")
    void fee(Fee reminder) {
        service.call(number);
    }

    @On
    void erase(Erase order, InvoiceContext ctx) {
        ctx.erase();
    }

    @On
    int read(Read query) {
        return number;
    }
}
