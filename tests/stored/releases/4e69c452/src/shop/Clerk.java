package shop;

import dev.casty.Result;
import dev.casty.annotation.*;
import dev.casty.saga.GetResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Sends deliveries and makes calls. */
@Actor
@Durable
@Keyed("clerk")
public final class Clerk {
    public enum How {
        POST,
        POST_TO_EXISTING,
        REFUND,
        COUNT,
        DAILY,
        QUOTA,
        AWAIT_TRIP
    }

    public record Send(How how, String to, int number) {}

    public record Book(String agency, Agency.Book booking, boolean hasDeadline) {}

    /** Kept the writing clerk from storing any confirmation or result until its process was killed. */
    public record Block() {}

    public record Read() {}

    public record Status(List<String> results, int openCalls) {}

    private final String name;
    private final World world;
    List<String> results = new ArrayList<>();

    Clerk(String name, @Provided World world) {
        this.name = name;
        this.world = world;
    }

    @On
    void send(Send order, ClerkContext ctx) {
        var ledger = LedgerRef.of(ctx, order.to());
        var gateway = GatewayRef.of(ctx, order.to());
        switch (order.how()) {
            case POST -> ctx.deliverTo(ledger).send(new Ledger.Post(order.number()));
            case POST_TO_EXISTING -> ctx.deliverToExisting(ledger).send(new Ledger.Post(order.number()));
            case REFUND -> ctx.compensate(ledger).send(new Ledger.Refund(order.number()));
            case COUNT -> ctx.call(ledger, new Ledger.Count(order.number()));
            case DAILY -> ctx.deliverTo(gateway).send(new Gateway.Daily(order.number()));
            case QUOTA -> ctx.deliverTo(gateway).send(new Gateway.Quota(order.number()));
            case AWAIT_TRIP -> ctx.call(TripRef.of(ctx, order.to()), new GetResult());
        }
    }

    @On
    void book(Book order, ClerkContext ctx) {
        if (order.hasDeadline()) {
            ctx.call(AgencyRef.of(ctx, order.agency()), order.booking(), Duration.ofDays(62_000));
        } else {
            ctx.call(AgencyRef.of(ctx, order.agency()), order.booking());
        }
    }

    @OnResult(Agency.class)
    void booked(Agency.Book call, Result<String> result) {
        add(result);
    }

    @OnResult(Ledger.class)
    void counted(Ledger.Count call, Result<Integer> result) {
        add(result);
    }

    @OnResult(Trip.class)
    void traveled(GetResult call, Result<String> result) {
        add(result);
    }

    private void add(Result<?> result) {
        results.add(result instanceof Result.Done<?>(var reply) ? "" + reply : result.toString());
        world.facts.put("result-" + name, "");
    }

    @On
    void block(Block order) {
        world.facts.put("blocked-" + name, "");
    }

    @On
    Status read(Read query, ClerkContext ctx) {
        return new Status(results.stream().sorted().toList(), ctx.openCalls());
    }
}
