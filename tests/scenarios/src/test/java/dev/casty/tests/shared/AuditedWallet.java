package dev.casty.tests.shared;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;

/** A wallet that transfers money by reliable delivery, and records the id of each transfer on both sides. */
@Actor
@Durable
final class AuditedWallet {
    static final long OPENING_BALANCE = 1_000;

    record Transfer(long id, AuditedWalletRef to, long amount) {}

    record Credit(long id, long amount) {}

    record Audit() {}

    record Statement(long balance, List<Long> sent, List<Long> received) {}

    long balance = OPENING_BALANCE;
    List<Long> sent = new ArrayList<>();
    List<Long> received = new ArrayList<>();

    @On
    void transfer(Transfer transfer, AuditedWalletContext ctx) {
        balance -= transfer.amount();
        sent.add(transfer.id());
        ctx.deliverTo(transfer.to()).send(new Credit(transfer.id(), transfer.amount()));
    }

    @On
    void credit(Credit credit) {
        balance += credit.amount();
        received.add(credit.id());
    }

    @On
    Statement audit(Audit audit) {
        return new Statement(balance, List.copyOf(sent), List.copyOf(received));
    }
}
