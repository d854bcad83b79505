package dev.casty.runtime.actor.telemetry;

/**
 * A JVM-wide version number that lets senders skip the lookup of message listeners. That lookup would add 2 ns to every
 * send, because the mailbox's atomic operation has to wait for all preceding reads.
 *
 * <p>An actor caches the epoch when no listener wants a message to it, and skips the lookup while the epoch is
 * unchanged. The epoch changes when listeners are added or removed, and at the start of each
 * {@linkplain MessageSampler sampling} period.
 */
public final class ListenerEpoch {
    /** The epoch while there are no message listeners. */
    public static final int NONE = 0;
    /** The epoch while a listener wants every message. It must not be cached. */
    private static final int ALL = -1;

    private static volatile int current;
    /** The number of active {@link MessageListeners} instances. */
    private static int active;
    /** The number of active instances that want every message. */
    private static int unsampled;
    /** Wraps around after half an hour. An actor that got no message for exactly that long may miss a sample. */
    private static short round;

    private ListenerEpoch() {}

    public static int current() {
        return current;
    }

    /** Whether an actor may cache this epoch. */
    public static boolean isCacheable(int epoch) {
        return epoch != ALL;
    }

    /** Call this after changing the listeners, so that a sender that sees the old ones also has an old epoch. */
    static synchronized void change(int activeDelta, int unsampledDelta) {
        active += activeDelta;
        unsampled += unsampledDelta;
        advance();
    }

    /** Advances the epoch. */
    static synchronized void advance() {
        round = round == Short.MAX_VALUE ? 1 : (short) (round + 1);
        current = active == 0 ? NONE : unsampled > 0 ? ALL : round;
    }
}
