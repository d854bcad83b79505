import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

@Actor
final class DroppedReturns {
    record Count(int kind) {}

    record Name(int kind) {}

    record Price() {}

    record Find() {}

    record Charge() {}

    record Shared() {}

    record Quiet() {}

    int count;

    @On
    int count(Count query, DroppedReturnsContext ctx) {
        if (query.kind() == 0) {
            ctx.reply(1);
            return 2; // CASTY-0616
        }
        if (query.kind() == 1) {
            ctx.reply(count);
            count++;
            return count + 1; // CASTY-0616
        }
        switch (query.kind()) {
            case 2:
                ctx.reply(0);
                return count; // CASTY-0616
            case 3:
                ctx.reply(count);
                return -1;
            case 4:
                ctx.reply(count);
                return 0;
            case 5:
                ctx.reply(count);
                work();
                return count;
            case 6:
                ctx.refuse(new IllegalStateException());
                return count;
            default:
        }
        if (query.kind() == 7) {
            ctx.reply(0);
        }
        return count;
    }

    @On
    String name(Name query, DroppedReturnsContext ctx) {
        if (query.kind() == 0) {
            ctx.reply("name");
            return null;
        }
        ctx.reply("accepted");
        work();
        return "ignored";
    }

    @On
    BigDecimal price(Price query, DroppedReturnsContext ctx) {
        ctx.reply(BigDecimal.valueOf(count));
        return BigDecimal.ZERO;
    }

    @On
    Optional<Integer> find(Find query, DroppedReturnsContext ctx) {
        ctx.reply(Optional.of(count));
        return Optional.empty();
    }

    @On
    CompletionStage<Integer> charge(Charge order, DroppedReturnsContext ctx) {
        ctx.reply(0);
        return CompletableFuture.supplyAsync(() -> 1);
    }

    @On
    int shared(Shared query, DroppedReturnsContext ctx) {
        ctx.reply(0);
        return count;
    }

    @On
    @SuppressWarnings("CASTY-0616")
    int suppressed(Quiet query, DroppedReturnsContext ctx) {
        if (count > 0) {
            count = shared(new Shared(), ctx);
            return count;
        }
        ctx.reply(0);
        return count;
    }

    private void work() {}
}
