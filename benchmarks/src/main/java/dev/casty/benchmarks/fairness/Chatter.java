package dev.casty.benchmarks.fairness;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** A load of actors that use up their turns by sending to themselves, and of pairs that hand off the worker. */
final class Chatter implements Saturation {
    private static final int GROUPS_PER_CORE = 4;

    private final List<AtomicLong> handled = new ArrayList<>();

    private Chatter() {}

    static Chatter start(ActorSystem system) {
        var chatter = new Chatter();
        for (int i = 0; i < GROUPS_PER_CORE * Runtime.getRuntime().availableProcessors(); i++) {
            var alone = chatter.talker(system);
            alone.send(new Talker.Word(alone));
            var one = chatter.talker(system);
            var other = chatter.talker(system);
            one.send(new Talker.Word(other));
        }
        return chatter;
    }

    private Chatter_TalkerRef talker(ActorSystem system) {
        var count = new AtomicLong();
        handled.add(count);
        return system.actor(Chatter_TalkerRef.spec(count));
    }

    @Override
    public long handled() {
        return handled.stream().mapToLong(AtomicLong::get).sum();
    }

    @Override
    public boolean hasWork() {
        return true;
    }

    @Actor
    static final class Talker {
        /** A message that the receiver answers by sending another to {@code from}. */
        record Word(Chatter_TalkerRef from) {}

        private final AtomicLong handled;

        Talker(AtomicLong handled) {
            this.handled = handled;
        }

        @On
        void word(Word message, Chatter_TalkerContext ctx) {
            handled.lazySet(handled.getPlain() + 1);
            message.from.send(new Word(ctx.self()));
        }
    }
}
