package dev.casty.runtime.cell;

import dev.casty.codec.CodecException;
import dev.casty.runtime.host.WrittenSpec;
import org.jspecify.annotations.Nullable;

/** An actor's top-level ancestor. To reactivate an actor, the runtime creates that ancestor from its encoded spec. */
final class TopmostParent {
    private TopmostParent() {}

    /** Returns the actor itself if it has no parent. */
    static Cell of(Cell actor) {
        var top = actor;
        for (var parent = top.parent(); parent != null; parent = top.parent()) {
            top = parent;
        }
        return top;
    }

    /**
     * Returns the spec that an actor stores for its own reactivation. It is null if the cluster knows the spec, or if
     * the ancestor is not durable and is therefore left to the application.
     *
     * @throws CodecException if a constructor argument can't be encoded
     */
    static byte @Nullable [] recipe(Cell actor) {
        var top = of(actor);
        return top.plan().durable() ? encode(top, actor) : null;
    }

    static byte @Nullable [] recipeIfEncodable(Cell actor) {
        try {
            return recipe(actor);
        } catch (CodecException unencodable) {
            return null;
        }
    }

    /** Returns the spec that senders store for a receiver. A top-level receiver need not be durable. */
    static byte @Nullable [] recipeForSenders(Cell receiver) {
        try {
            return receiver.parent() == null ? encode(receiver, receiver) : recipe(receiver);
        } catch (CodecException unencodable) {
            return null;
        }
    }

    private static byte @Nullable [] encode(Cell top, Cell reader) {
        return top.hasWholePath() || !top.hasLastingPath() || top.isPlaceholder()
                ? null
                : WrittenSpec.write(
                        top.plan(), WritableFactory.argumentsOf(top.factory()), top.idleNanos(), reader.surroundings());
    }
}
