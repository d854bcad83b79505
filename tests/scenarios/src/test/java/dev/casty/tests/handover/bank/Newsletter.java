package dev.casty.tests.handover.bank;

import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;

/** Sends numbered mails on one channel, and books a cent for each reply. */
@Actor
@Durable
@Keyed("handover_newsletter")
final class Newsletter {
    final String id;
    String account = "";

    Newsletter(String id) {
        this.id = id;
    }

    @On
    void publish(Request request, NewsletterContext ctx) {
        account = request.target();
        var mailer = MailerRef.of(ctx, id);
        for (int i = 0; i < request.amount(); i++) {
            if (request.operation() == Operation.CALL_MAILS) {
                ctx.call(mailer, new Mailer.Mail(i));
            } else {
                ctx.deliverTo(mailer).send(new Mailer.Mail(i));
            }
        }
    }

    @On
    void sent(Mailer.Sent sent, NewsletterContext ctx) {
        ctx.deliverTo(AccountRef.of(ctx, account)).send(new Account.Book(id + "#" + sent.number(), 1));
    }

    @OnResult(Mailer.class)
    void called(Mailer.Mail mail, Result<Mailer.Sent> result, NewsletterContext ctx) {
        if (result instanceof Result.Done<Mailer.Sent>(var reply)) {
            sent(reply, ctx);
        }
    }
}
