package dev.casty.inspect;

/**
 * A summary of one actor, as listed in query results.
 *
 * @param path the actor's path, such as {@code /cart-7}
 * @param type the actor's class name, such as {@code "Cart"}
 * @param phase the actor's lifecycle phase
 * @param waiting the number of queued messages, excluding the one being handled; capped at {@value #MOST_COUNTED}
 * @param message the class name of the message being handled; empty if there is none
 * @param hasChildren whether the actor has children
 * @since 0.1.0
 */
public record ActorSummary(String path, String type, Phase phase, int waiting, String message, boolean hasChildren) {
    /** The largest number of queued messages that is reported. */
    public static final int MOST_COUNTED = 100_000;
}
