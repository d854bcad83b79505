package dev.casty.inspect;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A handler, hook or constructor that is currently running or blocked.
 *
 * @param path the actor's path
 * @param type the actor's class name
 * @param message the class name of the message being handled; empty in a hook or a constructor. While a
 *     transaction holds the actor, a remark in parentheses names its node
 * @param time a lower bound on how long it has been running; usually zero during the first second
 * @param waitsFor the ask on which it is blocked; null if there is none or the wait can't be detected
 * @since 0.1.0
 */
public record RunningHandler(
        String path,
        String type,
        String message,
        Duration time,
        @Nullable Wait waitsFor) {
    /**
     * An ask on which a handler is blocked.
     *
     * @param asked the path of the actor that was asked
     * @param message the class name of the message
     * @param inCircle whether the ask is part of a deadlock: the receiver is waiting, directly or indirectly, for the
     *     caller, so none of the actors can continue until an ask times out
     */
    public record Wait(String asked, String message, boolean inCircle) {}
}
