package dev.casty.tests.puppet;

import dev.casty.ActorRef;
import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import org.jspecify.annotations.Nullable;

/** Stores a ref, which it reads back from its journal after a restart. */
@Actor
@Durable
public final class Acquaintance {
    /** Stores the ref. */
    public record Meet(ActorRef somebody) {}

    /** Asks for the stored ref. */
    public record Introduce() {}

    /** Fails the actor, which causes a restart. */
    public record Fail() {}

    @Nullable
    ActorRef somebody;

    @On
    void meet(Meet msg) {
        somebody = msg.somebody();
    }

    @On
    @Nullable
    ActorRef introduce(Introduce msg) {
        return somebody;
    }

    @On
    void fail(Fail msg) {
        throw new IllegalStateException("as told");
    }

    /** Returns a ref to the same actor that has been restored from durable state. */
    @SuppressWarnings("unchecked") // it comes back as it went
    public static <R extends ActorRef> R fromAState(ActorSystem system, R ref) {
        var name = "who knows " + ref.path().substring(1).replace('/', ' ');
        var acquaintance = system.actor(name, AcquaintanceRef.spec());
        acquaintance.ask(new Meet(ref));
        acquaintance.send(new Fail());
        return (R) acquaintance.ask(new Introduce());
    }
}
