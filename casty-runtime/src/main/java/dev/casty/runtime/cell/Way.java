package dev.casty.runtime.cell;

import dev.casty.runtime.durable.Channel;
import dev.casty.runtime.durable.Channel.Item;
import dev.casty.runtime.host.Participant;
import dev.casty.spi.ActorType;
import dev.casty.spi.Target;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** What is known of a {@link Channel} as long as its actor runs: where it leads, and what is on its way there. For the actor's own thread. */
final class Way {
    final Channel channel;
    final ActorType<?, ?> type;
    /** Where the program's refs of the receiver lead. */
    final Target target;

    Participant receiver;

    /** What may be sent, as the change before it is safe. */
    final Deque<Item> ready = new ArrayDeque<>();

    int onTheirWay;
    /** The number of the message that was sent last. */
    long sent;
    /** Goes up when all is sent anew: what comes of older attempts is no reason for another one. Any thread may look. */
    volatile int attempt;
    /** How often the receiver has failed to handle the first message. */
    int failures;
    /** How often in a row nothing got there. */
    int vain;
    /** Until when nothing is sent; null if something may be. */
    @Nullable
    Long pausedUntil;

    /** The number of the last message that may be sent. Written by whoever says that it may. */
    volatile long safe;

    /** When a handler has added a message last, in milliseconds since 1970; 0 if none has since the actor began. */
    long usedMillis;

    /** Whether the receiver is told that nothing more will come: what comes takes another way. */
    boolean isEnding;

    Way(Channel channel, ActorType<?, ?> type, Target target, Participant receiver) {
        this.channel = channel;
        this.type = type;
        this.target = target;
        this.receiver = receiver;
    }

    /** Whether nothing is under way, so that the actor may leave memory. */
    boolean isQuiet() {
        return onTheirWay == 0 && !isEnding;
    }

    /** What is on its way counts no more. */
    void nextAttempt() {
        int next = attempt + 1;
        attempt = next;
        onTheirWay = 0;
    }

    /** All that was not handled is to be sent once more. What is not safe yet comes later, by itself. */
    void beginAgain() {
        nextAttempt();
        pausedUntil = null;
        ready.clear();
        for (var each : channel.items()) {
            if (each.number() <= safe) {
                ready.add(each);
            }
        }
    }
}
