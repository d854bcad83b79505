package dev.casty.benchmarks.fairness;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.util.SplittableRandom;

/**
 * The main class of a single-worker {@link FairnessForks} fork that measures the length of a turn. It counts the
 * messages that a flooded actor handles between the sending and the handling of another actor's message, so the result
 * does not depend on the machine's speed.
 */
final class TurnsUnderFlood {
    /** The name under which the samples are reported. */
    static final String KIND = "messages";

    /** The number of messages that the flooded actor can handle in the microsecond or two that a send takes. */
    private static final int MAX_WHILE_SENDING = 32;

    private TurnsUnderFlood() {}

    public static void main(String[] args) {
        try {
            var system = ActorSystem.create();
            var flood = Flood.start(system);
            var other = system.actor("other", TurnsUnderFlood_OtherRef.spec(flood));
            var sampling = Sampling.parseTrailing(args);
            Sampling.Source source = () -> sample(other, flood);
            sampling.warmUp(source);
            sampling.take(flood, new SplittableRandom(1), source).print(KIND);
        } catch (Throwable e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }

    /**
     * Takes one sample. Retries if the sender was descheduled during the send, because that says nothing about turns.
     */
    private static long sample(TurnsUnderFlood_OtherRef other, Saturation flood) {
        while (true) {
            long before = flood.handled();
            var answer = other.askAsync(new Other.HowMany());
            long sent = flood.handled();
            long handled = answer.join();
            if (sent - before <= MAX_WHILE_SENDING) {
                return Math.max(0, handled - sent);
            }
        }
    }

    @Actor
    static final class Other {
        record HowMany() {}

        private final Saturation flood;

        Other(Saturation flood) {
            this.flood = flood;
        }

        @On
        long howMany(HowMany question) {
            return flood.handled();
        }
    }
}
