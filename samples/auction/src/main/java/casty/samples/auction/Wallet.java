package casty.samples.auction;

import dev.casty.annotation.*;
import jakarta.validation.constraints.Positive;
import java.util.HashMap;
import java.util.Map;

/** One user's money, in cents. Each bid has its own hold, which is either released or paid to the seller. */
@Actor
@Durable
@Keyed("wallet")
final class Wallet {
    record TopUp(@Positive int cents) {}

    record Credit(int cents) {}

    record Reserve(String hold, Auction.Bid bid) {}

    record Release(String hold) {}

    record Pay(String hold, String seller) {}

    record Get() {}

    record Balance(long available, Map<String, Integer> holds) {}

    private final String user;
    long available;
    Map<String, Integer> holds = new HashMap<>();

    Wallet(String user) {
        this.user = user;
    }

    @On
    void topUp(TopUp topUp, WalletContext ctx) {
        ctx.deliverTo(CashierRef.of(ctx, user)).send(topUp);
    }

    @On
    void credit(Credit credit) {
        available += credit.cents();
    }

    @On
    void reserve(Reserve reserve, WalletContext ctx) {
        if (reserve.bid().cents() > available) {
            ctx.refuse(new RefusedException("Insufficient funds"));
        } else {
            available -= reserve.bid().cents();
            holds.put(reserve.hold(), reserve.bid().cents());
        }
    }

    @On
    void release(Release release) {
        available += holds.containsKey(release.hold()) ? holds.remove(release.hold()) : 0;
    }

    @On
    void pay(Pay pay, WalletContext ctx) {
        ctx.deliverTo(WalletRef.of(ctx, pay.seller())).send(new Credit(holds.remove(pay.hold())));
    }

    @On
    Balance get(Get query) {
        return new Balance(available, Map.copyOf(holds));
    }
}
