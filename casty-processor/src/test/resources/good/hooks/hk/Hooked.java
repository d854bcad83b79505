package hk;

import dev.casty.ActorContext;
import dev.casty.ActorRef;
import dev.casty.Directive;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.OnChildFailure;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.OnStop;
import dev.casty.annotation.PostRestart;
import dev.casty.annotation.PreRestart;
import java.util.ArrayList;
import java.util.List;

@Actor
final class Hooked {
    record Work() {}

    final List<Object> calls = new ArrayList<>();

    @On
    void work(Work msg) {}

    @OnStart
    void start(HookedContext ctx) throws Exception {
        calls.add(List.of("start", ctx));
    }

    @OnStop
    void stop() {
        calls.add("stop");
    }

    @PreRestart
    void preRestart(ActorContext<HookedRef> ctx, Object message, Throwable cause) {
        calls.add(List.of("preRestart", ctx, message, cause));
    }

    @PostRestart
    void postRestart(Throwable cause) {
        calls.add(List.of("postRestart", cause));
    }

    @OnChildFailure
    Directive decide(Throwable cause, HookedContext ctx, ActorRef child) {
        calls.add(List.of("decide", cause, ctx, child));
        return Directive.RESTART;
    }
}
