package market;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Provided;
import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import dev.casty.topic.Subscribes;
import dev.casty.topic.SubscriptionEnded;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A durable subscriber of the wallet {@code saver}. While the data is written, it blocks at the change of 5 cents. */
@Actor(methods = true)
@Durable
@Keyed("auditor")
@Subscribes(Wallet.class)
final class Auditor {
    private final World world;
    EventPosition position = EventPosition.START;
    List<String> seen = new ArrayList<>();

    Auditor(@Provided World world) {
        this.world = world;
    }

    @OnStart
    void start(AuditorContext ctx) {
        ctx.subscribe(WalletRef.of(ctx, "saver"), position);
    }

    /** The reminder resumes the subscription after a crash. */
    @On
    void wakeTomorrow(AuditorContext ctx) {
        ctx.remind("wake", Duration.ofDays(1), new AuditorOp.Wake());
    }

    @On
    void wake() {}

    @On(Emitted.class)
    void changed(Emitted<Wallet.Changed> change) {
        if (change.event().cents() == 5) {
            world.block("event", change.position().text());
        }
        position = change.position();
        seen.add("" + change.event().cents());
    }

    @On(SubscriptionEnded.class)
    void ended(SubscriptionEnded end) {
        seen.add(end.toString());
    }

    @On
    List<String> seen() {
        return List.copyOf(seen);
    }
}
