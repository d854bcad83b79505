package dev.casty.tests.replicas;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.OnStop;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Counts its activations and passivations, checks the order of its messages, and can take on work that prevents
 * passivation.
 */
@Actor
@Durable
final class Sleeper {
    /** Each sender numbers its notes consecutively from 0. */
    record Note(int sender, long number) {}

    record Look() {}

    record Life(int starts, int stops, long notes, int outOfOrder) {}

    enum Reason {
        TIMER,
        RECEIVE_TIMEOUT,
        CHILD,
        STASH,
        ANSWER,
        STAGE,
        WATCH
    }

    record Stay(Reason reason) {}

    /** Completes the pending work. */
    record Come() {}

    record Self() {}

    record Watch(SleeperRef other) {}

    record Ended() {}

    record HaveEnded() {}

    private static final Duration LONG = Duration.ofDays(1);

    int starts;
    int stops;
    Map<Integer, Long> next = new HashMap<>();
    int outOfOrder;
    int ended;

    transient @Nullable ReplyTo<String> asker;
    transient @Nullable CompletableFuture<String> stage;
    transient boolean come;

    @OnStart
    void start() {
        starts++;
    }

    @OnStop
    void stop() {
        stops++;
    }

    @On
    void note(Note note) {
        if (next.getOrDefault(note.sender(), 0L) != note.number()) {
            outOfOrder++;
        }
        next.put(note.sender(), note.number() + 1);
    }

    @On
    Life look(Look look) {
        return new Life(
                starts, stops, next.values().stream().mapToLong(each -> each).sum(), outOfOrder);
    }

    @On
    void stay(Stay stay, ReplyTo<String> replyTo, SleeperContext ctx) {
        switch (stay.reason()) {
            case TIMER -> ctx.schedule(LONG, new Look());
            case RECEIVE_TIMEOUT -> ctx.receiveTimeout(LONG, new Look());
            case CHILD -> ctx.actor(TallyRef.spec().durable(false));
            case WATCH -> ctx.watch(ctx.system().actor(TallyRef.spec().durable(false)), new Look());
            case STASH -> {
                if (!come) {
                    ctx.stash();
                    return;
                }
            }
            case ANSWER -> {
                asker = replyTo;
                return;
            }
            case STAGE -> {
                stage = new CompletableFuture<>();
                ctx.pipeToSelf(stage, (self, text) -> replyTo.send(text), (self, failure) -> replyTo.fail(failure));
                return;
            }
        }
        replyTo.send("stays");
    }

    @On
    SleeperRef self(Self question, SleeperContext ctx) {
        return ctx.self();
    }

    @On
    void watch(Watch watch, SleeperContext ctx) {
        ctx.watch(watch.other(), new Ended());
    }

    @On
    void ended(Ended message) {
        ended++;
    }

    @On
    int haveEnded(HaveEnded question) {
        return ended;
    }

    @On
    void come(Come message, SleeperContext ctx) {
        come = true;
        ctx.unstashAll();
        if (asker != null) {
            asker.send("stays");
        }
        if (stage != null) {
            stage.complete("stays");
        }
    }
}
