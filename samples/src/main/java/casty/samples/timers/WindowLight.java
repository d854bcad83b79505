package casty.samples.timers;

import dev.casty.Cancellable;
import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.time.Duration;

// region light
/** Lights the shop window until there have been no passers-by for a while. */
@Actor
final class WindowLight {
    record ComeBy() {}

    record GoOut() {}

    record AwaitDark() {}

    private final Duration timeout;
    private int people;
    private Cancellable goingOut = () -> {};
    private ReplyTo<String> waiting;

    WindowLight(Duration timeout) {
        this.timeout = timeout;
    }

    @On
    void comeBy(ComeBy event, WindowLightContext ctx) {
        people++;
        goingOut.cancel();
        goingOut = ctx.schedule(timeout, new GoOut());
    }

    @On
    void goOut(GoOut event) {
        waiting.send("dark after " + people + " people");
    }

    @On
    void awaitDark(AwaitDark query, ReplyTo<String> replyTo) {
        waiting = replyTo;
    }
}
// endregion light
