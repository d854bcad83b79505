package shop;

import dev.casty.annotation.*;

/** Does external work, most of it under a limit. */
@Actor
@Keyed("gateway")
public final class Gateway {
    public record Mail(String email) {}

    public record Daily(int number) {}

    public record Quota(int number) {}

    private final World world;

    Gateway(String name, @Provided World world) {
        this.world = world;
    }

    @On
    void mail(Mail order, GatewayContext ctx) {
        world.facts.put("same-mail", order.email() + " " + ctx.deliveryId().orElseThrow());
    }

    @On
    @Limit(name = "daily", starts = 5, per = "1d")
    void daily(Daily order) {
        world.facts.put("daily-" + order.number(), "");
    }

    @On
    @Limit(name = "quota", starts = 5, per = "36500d")
    void quota(Quota order) {
        world.facts.put("quota-" + order.number(), "");
    }
}
