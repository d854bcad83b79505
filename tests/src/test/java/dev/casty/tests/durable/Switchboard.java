package dev.casty.tests.durable;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.concurrent.CompletableFuture;

/** A durable actor that blocks on the futures of asks in various ways. */
@Actor
@Durable
class Switchboard {
    record Join(LedgerRef ledger) {}

    record JoinWhatFollows(LedgerRef ledger) {}

    record JoinAll(LedgerRef ledger) {}

    record Count() {}

    record Forward(LedgerRef ledger, String text) {}

    int calls;

    @On
    int join(Join message) {
        calls++;
        return message.ledger.askAsync(new Ledger.Count()).join();
    }

    @On
    int joinWhatFollows(JoinWhatFollows message) throws Exception {
        calls++;
        var lines = message.ledger.askAsync(new Ledger.Count());
        return lines.thenApply(count -> count + 1)
                .thenCombine(message.ledger.askAsync(new Ledger.Count()), Integer::sum)
                .get();
    }

    @On
    void joinAll(JoinAll message) {
        calls++;
        CompletableFuture.allOf(message.ledger.askAsync(new Ledger.Count())).join();
    }

    @On
    void count(Count message) {
        calls++;
    }

    /** Sends without changing the state. */
    @On
    void forward(Forward message) {
        message.ledger.send(new Ledger.Line(message.text));
    }
}
