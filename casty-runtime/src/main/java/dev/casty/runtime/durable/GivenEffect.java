package dev.casty.runtime.durable;

import dev.casty.runtime.host.Effect;

/**
 * An effect that another thread has submitted on an actor's behalf. Not a record, because it is compared by identity.
 */
final class GivenEffect {
    private final long step;
    private final Effect effect;

    GivenEffect(long step, Effect effect) {
        this.step = step;
        this.effect = effect;
    }

    /** Returns the step in which it was submitted; see {@link ForeignEffects}. */
    long step() {
        return step;
    }

    Effect effect() {
        return effect;
    }
}
