package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorRef;
import dev.casty.Recipient;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Retry;
import java.util.ArrayList;
import java.util.List;

/** The receiver in the outbox tests. It records every credit, which shows duplicates and their order. */
@Actor
@Durable
@Keyed("wallet")
final class Wallet {
    record Credit(int cents) {}

    record Gift(WalletRef friend, Recipient<Credit> charity) {}

    record Attach(ActorRef owner, byte[] document) {}

    record Credits() {}

    List<Integer> credits = new ArrayList<>();

    Wallet(String user) {}

    @On
    @Retry(abortOn = IllegalArgumentException.class)
    void credit(Credit credit) {
        if (credit.cents() < 0) {
            throw new IllegalArgumentException("cents must not be negative");
        }
        credits.add(credit.cents());
    }

    @On
    void gift(Gift gift) {
        gift.friend().send(new Credit(1));
        gift.charity().send(new Credit(2));
    }

    @On
    void attach(Attach order) {
        credits.add(order.document().length);
    }

    @On
    List<Integer> credits(Credits query) {
        return List.copyOf(credits);
    }

    static void awaitCredits(WalletRef wallet, Integer... expected) {
        Eventually.holds(
                () -> assertThat(wallet.ask(new Credits(), Eventually.LIMIT)).containsExactly(expected));
    }
}
