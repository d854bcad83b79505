package dev.casty.runtime.actor.durability;

import dev.casty.runtime.actor.behavior.Stash;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.turn.Input;

/** The position of a stored effect among the unstashed messages, from a stop until the next start. */
public final class StashPlace extends Envelope {
    private final String effectId;

    /** A message that the next instance reads from the state. */
    public interface Stored extends Input {}

    private StashPlace(String effectId) {
        this.effectId = effectId;
    }

    /**
     * Puts a message that a stopped instance had unstashed in line for the next one, unless it ends with the instance.
     *
     * @param isStaying whether the next instance will use this stash, instead of having its messages forwarded
     */
    public static void keepForNextInstance(Stash stash, Object unstashed, boolean isStaying) {
        if (unstashed instanceof Stored item && item.hasPlaceInStash() && isStaying) {
            stash.addUnstashed(new StashPlace(item.effectId()));
        } else if (!(unstashed instanceof Input input && input.endsWithInstance())) {
            stash.addUnstashed(unstashed);
        }
    }

    public String effectId() {
        return effectId;
    }

    @Override
    public Object message() {
        return effectId;
    }
}
