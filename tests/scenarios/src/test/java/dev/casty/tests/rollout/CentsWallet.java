package dev.casty.tests.rollout;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.Migrate;
import dev.casty.annotation.On;
import dev.casty.annotation.Revert;
import dev.casty.annotation.StateVersion;

/** Counts in cents, but still stores whole euros, as its previous version did. */
@Actor
@Durable
@Keyed("rollout.wallet")
@StateVersion(2)
final class CentsWallet {
    // region revert
    long cents;

    record V1(int euros) {}

    record V2(long cents) {}

    @Migrate(from = 1)
    static V2 toCents(V1 old) {
        return new V2(old.euros() * 100L);
    }

    @Revert(to = 1)
    static V1 toEuros(V2 state) {
        return new V1(Math.toIntExact(state.cents() / 100));
    }
    // endregion revert

    record Deposit(long cents) {}

    CentsWallet(String owner) {}

    @On
    long deposit(Deposit deposit) {
        cents += deposit.cents();
        return cents;
    }
}
