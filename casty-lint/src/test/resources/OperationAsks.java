import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.transaction.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

@Actor(methods = true)
@Durable
@Keyed("asks")
final class OperationAsks {
    static final Duration SECOND = Duration.ofSeconds(1);

    record Tick() {}

    OperationAsks(String id) {}

    @On
    void paid(int cents) {}

    @On
    int count() {
        return 1;
    }

    @On
    void blocks(OperationAsksContext ctx) {
        ctx.self().paid(1); // CASTY-0601 "OperationAsks.paid" "ctx.self().send().paid(...)"
        var self = ctx.self();
        self.count(); // CASTY-0601 "use self.send().count()"
        self.ask(SECOND).count(); // CASTY-0601
        self.askAsync().count().join(); // CASTY-0601
        self.askAsync(SECOND).count().join(); // CASTY-0601
        self.once("id").count(); // CASTY-0601
        self.once("source", 1).count(); // CASTY-0601
        self.once("id").ask(SECOND).count(); // CASTY-0601
        self.once("id").askAsync().count().join(); // CASTY-0601
        self.once("id").ask(new OperationAsksOp.Count()); // CASTY-0601
        self.ask(new OperationAsksOp.Count()); // CASTY-0601
        List.of(1, 2).forEach(self::paid); // CASTY-0601
        var timed = self.ask(SECOND);
        timed.count(); // CASTY-0601 "use self.send().count()"
        inTransaction(ctx, null); // CASTY-0601
    }

    private void inTransaction(OperationAsksContext ctx, Transaction transaction) {
        ctx.self().within(transaction).count();
    }

    @On
    void continues(OperationAsksRef other, OperationAsksContext ctx) {
        other.count();
        paid(1);
        ctx.self().path();
        ctx.self().askAsync().count();
        ctx.self().once("id").askAsync().count();
        ctx.self().send().paid(1);
        ctx.deliverTo(ctx.self()).paid(1);
        CompletableFuture.runAsync(() -> ctx.self().count());
    }

    @On
    void pipes(OperationAsksRef other, OperationAsksContext ctx) {
        var cents = other.askAsync().count();
        ctx.pipeToSelf(
                cents,
                (self, value) -> self.paid(value), // CASTY-0601 "self.send().paid(...)"
                (self, failure) -> self.send().paid(0));
        ctx.pipeToSelf(
                cents,
                OperationAsksRef::paid, // CASTY-0601 "(self, value) -> self.send().paid(...)"
                (self, failure) -> other.paid(0));
    }

    @On(Tick.class)
    void tick(OperationAsksContext ctx) {
        ctx.self().count(); // CASTY-0601
    }
}

@Actor(methods = true)
final class Buyer {
    @On
    int buy(SellerRef seller, BuyerContext ctx) {
        seller.notice(ctx.self());
        return seller.reserve(ctx.self());
    }

    @On
    int credit() {
        return 1;
    }
}

@Actor(methods = true)
final class Seller {
    @On
    int reserve(BuyerRef buyer) {
        return buyer.credit(); // CASTY-0601 "Buyer.buy -> Seller.reserve -> Buyer.credit" "buyer.askAsync().credit()"
    }

    @On
    void notice(BuyerRef buyer) {
        buyer.send().credit();
        buyer.askAsync().credit();
    }

    /** No buyer waits for this operation, although it has the arguments of one that a buyer waits for. */
    @On
    int audit(BuyerRef buyer) {
        return buyer.credit();
    }
}

@Actor
final class Guest {
    record Visit(HostRef host) {}

    record Name() {}

    @On
    void visit(Visit visit) {
        visit.host().ask(OperationAsks.SECOND).greet();
    }

    @On(Name.class)
    String name() {
        return "guest";
    }
}

@Actor(methods = true)
final class Host {
    @On
    void greet() {}

    @On
    void leave() {}

    /** The guest's call never reaches this fallback. */
    static final class Greeting implements Behavior {
        GuestRef guest;

        @On
        void greet() {}

        @On(HostOp.class)
        void other() {
            guest.ask(new Guest.Name());
        }
    }

    static final class Busy implements Behavior {
        GuestRef guest;

        @On(HostOp.class)
        void other() {
            guest.ask(new Guest.Name()); // CASTY-0601 "Guest -> Host.greet -> Guest"
        }
    }
}
