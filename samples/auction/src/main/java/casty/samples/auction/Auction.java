package casty.samples.auction;

import dev.casty.ReplyTo;
import dev.casty.Result;
import dev.casty.annotation.*;
import dev.casty.annotation.EventLog;
import dev.casty.annotation.Indexed;
import dev.casty.annotation.View;
import dev.casty.stream.EventPosition;
import jakarta.validation.constraints.*;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Sells one lot. A bid is accepted only after the bidder's wallet has reserved the money. */
@Actor
@Durable
@Keyed("auction")
@Emits(Auction.Event.class)
@EventLog
final class Auction {
    private static final Duration EXTENSION = Duration.ofSeconds(30);
    private static final String PRINTABLE = "\\P{C}{1,60}";

    record Open(
            @NotNull @Pattern(regexp = PRINTABLE) String seller,
            @NotNull @Pattern(regexp = PRINTABLE) String title,
            @Positive int seconds) {}

    record Bid(
            @NotNull @Pattern(regexp = PRINTABLE) String bidder,
            @Positive int cents) {}

    record Close() {}

    record Get() {}

    record Listing(@Indexed String title, int cents, boolean closed) {}

    record Snapshot(Open lot, Accepted best, Instant endsAt, boolean closed, EventPosition position) {}

    sealed interface Event {}

    record Opened(String title) implements Event {}

    record Accepted(int number, String bidder, int cents, Instant endsAt) implements Event {}

    record Closed() implements Event {}

    Open lot;
    Instant endsAt;
    Accepted best;
    String bestHold;
    long holds;
    boolean closed;
    Map<String, ReplyTo<Accepted>> waiting = new HashMap<>();

    Auction(String id) {}

    @View
    Listing listing() {
        return lot == null ? null : new Listing(lot.title(), best == null ? 0 : best.cents(), closed);
    }

    @On
    void open(Open open, AuctionContext ctx) {
        if (lot == null) {
            lot = open;
            extendTo(Duration.ofSeconds(open.seconds()), ctx);
            ctx.emit(new Opened(open.title()));
        } else if (!lot.equals(open)) {
            ctx.refuse(new RefusedException("Another auction has this id"));
        }
    }

    // region bid
    @On
    void bid(Bid bid, ReplyTo<Accepted> reply, AuctionContext ctx) {
        String hold = ctx.self().path() + "/" + ++holds;
        waiting.put(hold, reply);
        ctx.call(WalletRef.of(ctx, bid.bidder()), new Wallet.Reserve(hold, bid), Duration.ofSeconds(20));
    }

    @OnResult(Wallet.class)
    void reserved(Wallet.Reserve call, Result<Void> result, AuctionContext ctx) {
        switch (result) {
            case Result.Refused<Void>(var reason) -> reject(call, reason, ctx);
            case Result.Unknown<Void>() -> reject(call, "Your wallet did not respond", ctx);
            case Result.Done<Void> _ -> decide(call, call.bid(), ctx);
        }
    }

    private void decide(Wallet.Reserve call, Bid bid, AuctionContext ctx) {
        if (lot == null || closed || ctx.clock().instant().isAfter(endsAt)) {
            reject(call, "The auction has ended", ctx);
        } else if (best != null && bid.cents() <= best.cents()) {
            reject(call, "Your bid must exceed the highest bid", ctx);
        } else {
            if (best != null) {
                ctx.compensate(WalletRef.of(ctx, best.bidder())).send(new Wallet.Release(bestHold));
            }
            extendTo(EXTENSION, ctx);
            best = new Accepted(best == null ? 1 : best.number() + 1, bid.bidder(), bid.cents(), endsAt);
            bestHold = call.hold();
            ctx.emit(best);
            waiting.remove(call.hold()).send(best);
        }
    }

    private void reject(Wallet.Reserve call, String reason, AuctionContext ctx) {
        ctx.compensate(WalletRef.of(ctx, call.bid().bidder())).send(new Wallet.Release(call.hold()));
        waiting.remove(call.hold()).fail(new RefusedException(reason));
    }
    // endregion bid

    private void extendTo(Duration remaining, AuctionContext ctx) {
        Instant end = ctx.clock().instant().plus(remaining);
        if (endsAt == null || end.isAfter(endsAt)) {
            endsAt = end;
            ctx.remind("close", end, new Close());
        }
    }

    @On
    void close(Close close, AuctionContext ctx) {
        if (best != null) {
            ctx.deliverTo(WalletRef.of(ctx, best.bidder())).send(new Wallet.Pay(bestHold, lot.seller()));
        }
        closed = true;
        ctx.emit(new Closed());
    }

    @On
    Snapshot get(Get query, AuctionContext ctx) {
        return new Snapshot(lot, best, endsAt, closed, ctx.position());
    }
}
