package dev.casty.runtime.telemetry;

/**
 * A JVM-wide version number that lets senders skip the lookup of message listeners. That lookup would add 2 ns to every
 * send, because the mailbox's atomic operation has to wait for all preceding reads.
 *
 * <p>An actor caches the epoch when no listener wants a message to it, and skips the lookup while the epoch is
 * unchanged. The epoch changes when listeners are added or removed, and at the start of each
 * {@linkplain Samples sampling} period.
 */
public final class Attention {
    /** The epoch while there are no message listeners. */
    public static final int NONE = 0;
    /** The epoch while a listener wants every message. It must not be cached. */
    private static final int ALL = -1;

    private static volatile int now;
    /** The number of active {@link MessageWatch} instances. */
    private static int watches;
    /** The number of active instances that want every message. */
    private static int unsampled;
    /** Wraps around after half an hour. An actor that got no message for exactly that long may miss a sample. */
    private static short round;

    private Attention() {}

    public static int now() {
        return now;
    }

    /** Whether an actor may cache this epoch. */
    public static boolean mayBeNoted(int number) {
        return number != ALL;
    }

    /** Call this after changing the listeners, so that a sender that sees the old ones also has an old epoch. */
    static synchronized void change(int moreWatches, int moreUnsampled) {
        watches += moreWatches;
        unsampled += moreUnsampled;
        next();
    }

    /** Advances the epoch. */
    static synchronized void next() {
        round = round == Short.MAX_VALUE ? 1 : (short) (round + 1);
        now = watches == 0 ? NONE : unsampled > 0 ? ALL : round;
    }
}
