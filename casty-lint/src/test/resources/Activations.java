import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Prefix;
import java.time.Duration;
import java.time.Instant;

@Actor
@Durable
final class Activations {
    record End() {}

    record Go(ClerkRef clerk, boolean isUrgent) {}

    boolean isStarted;

    @OnStart
    void start(ActivationsContext ctx) {
        ctx.become(new Open()); // CASTY-0611
        ctx.remind("end", Duration.ofDays(1), new End()); // CASTY-0611
        ctx.remind("fixed", Instant.EPOCH, new End());
        if (!ctx.hasReminder("guarded")) {
            ctx.remind("guarded", Duration.ofDays(1), new End());
        }
        if (isStarted) {
            return;
        }
        isStarted = true;
        ctx.become(new Open());
    }

    @On
    void end(End end, ActivationsContext ctx) {
        ctx.remind("again", Duration.ofDays(1), end);
    }

    @On
    void go(Go go) {
        go.clerk().send(new Clerk.Note());
        go.clerk().ask(new Clerk.Note()); // CASTY-0610
    }

    static final class Open implements Behavior {
        @On
        void go(Go go, ActivationsContext ctx) {
            ctx.deliverTo(go.clerk()).send(new Clerk.Note());
            if (go.isUrgent()) {
                go.clerk().send(new Clerk.Note());
                return;
            }
            go.clerk().ask(new Clerk.Note());
            go.clerk().send(new Clerk.Note());
        }
    }

    @Actor
    @Durable
    @Prefix("Bonus")
    static final class Bonus {
        @OnStart
        void start(BonusContext ctx) {
            if (!ctx.hasReminder("once")) {
                ctx.remind("once", Duration.ofDays(1), new End()); // CASTY-0611
                ctx.remind("daily", Duration.ofDays(1), new End());
            }
        }

        @On
        void end(End end, BonusContext ctx) {
            ctx.remind("daily", Duration.ofDays(1), end);
        }
    }

    @Actor
    @Durable
    @Prefix("Offer")
    static final class Offer {
        boolean isOver;

        @OnStart
        void start(OfferContext ctx) {
            if (!isOver) {
                ctx.remind("end", Duration.ofDays(1), new End()); // CASTY-0611
            }
        }

        @On
        void end(End end) {
            isOver = true;
        }
    }

    @Actor
    @Prefix("Clerk")
    static final class Clerk {
        record Note() {}

        @On
        void note(Note note) {}
    }
}
