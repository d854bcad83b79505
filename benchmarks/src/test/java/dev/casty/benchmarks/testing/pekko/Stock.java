package dev.casty.benchmarks.testing.pekko;

import java.io.Serializable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The number of teapots left to sell. */
final class Stock {
    record Take(ActorRef<Integer> replyTo) implements Serializable {}

    private Stock() {}

    static Behavior<Take> create(int left) {
        return Behaviors.receiveMessage(order -> {
            order.replyTo().tell(left - 1);
            return create(left - 1);
        });
    }
}
