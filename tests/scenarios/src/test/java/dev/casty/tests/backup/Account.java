package dev.casty.tests.backup;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;

/** An account that pays others by reliable delivery, and remembers the transfers that it has sent and received. */
@Actor
@Durable
final class Account {
    record Transfer(long id, AccountRef to, int cents) {}

    record Credit(long id, int cents) {}

    record Audit() {}

    record Statement(long balance, List<Long> sent, List<Long> received) {}

    record Token() {}

    record Close() {}

    long balance;
    List<Long> sent = new ArrayList<>();
    List<Long> received = new ArrayList<>();

    @On
    boolean transfer(Transfer transfer, AccountContext ctx) {
        balance -= transfer.cents();
        sent.add(transfer.id());
        ctx.deliverTo(transfer.to()).send(new Credit(transfer.id(), transfer.cents()));
        return true;
    }

    @On
    void credit(Credit credit) {
        balance += credit.cents();
        received.add(credit.id());
    }

    @On
    Statement audit(Audit audit) {
        return new Statement(balance, List.copyOf(sent), List.copyOf(received));
    }

    @On
    long token(Token token, AccountContext ctx) {
        return ctx.fencingToken();
    }

    @On
    void close(Close close, AccountContext ctx) {
        ctx.deleteState();
    }
}
