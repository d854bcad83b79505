package dev.casty.tests.handover.bank;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Collects tips until a reminder or a request pays them out, and then deletes its state. */
@Actor
@Durable
@Keyed("handover_jar")
final class TipJar {
    record PayOut() {}

    final String name;
    List<Request> tips = new ArrayList<>();

    TipJar(String name) {
        this.name = name;
    }

    @On
    void tip(Request tip, TipJarContext ctx) {
        if (tips.isEmpty()) {
            ctx.remind("payout", Duration.ofMillis(2L * tip.amount()), new PayOut());
        }
        tips.add(tip);
    }

    @On
    void payOut(PayOut order, TipJarContext ctx) {
        for (var tip : tips) {
            ctx.deliverTo(AccountRef.of(ctx, tip.target())).send(new Account.Book(tip.id(), tip.amount()));
        }
        // The slow receipt keeps the tombstone active while the next tip recreates the jar.
        ctx.deliverTo(MailerRef.of(ctx, name)).send(new Mailer.Receipt());
        ctx.deleteState();
    }
}
