package dev.casty.runtime.cell;

import dev.casty.codec.CodecException;
import dev.casty.runtime.cell.spawn.WritableFactory;
import dev.casty.runtime.durable.Persistence;
import dev.casty.runtime.durable.layout.AdaptingJournal;
import dev.casty.runtime.durable.spec.StoredSpec;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the spec that is stored so that an actor can be reactivated later. It is the spec of the actor's top-level
 * ancestor, because the runtime reactivates a child by creating that ancestor.
 */
public final class StoredSpecs {
    private StoredSpecs() {}

    /**
     * Returns the spec that an actor stores for its own reactivation. It is null if the cluster knows the spec, or if
     * the ancestor is not durable and is therefore left to the application.
     *
     * @throws CodecException if a constructor argument can't be encoded
     */
    static byte @Nullable [] own(Cell actor) {
        var root = actor.root();
        return root.plan().durable() ? encode(root, actor) : null;
    }

    static byte @Nullable [] ownIfEncodable(Cell actor) {
        try {
            return own(actor);
        } catch (CodecException unencodable) {
            return null;
        }
    }

    /** Returns the spec that senders store for a receiver. A top-level receiver need not be durable. */
    public static byte @Nullable [] forSenders(Cell receiver) {
        if (receiver.isKeyed()) {
            return null; // its name says how to create it
        }
        try {
            return receiver.parent() == null ? encode(receiver, receiver) : own(receiver);
        } catch (CodecException unencodable) {
            return null;
        }
    }

    /**
     * Has the spec written with the first change if the actor passivates or a cluster may take it over, and replaces a
     * spec that a spawn has changed.
     */
    static void update(Cell actor, Persistence persistence) {
        var passivation = actor.cold().passivation;
        var parts = persistence.state().partsIfAny();
        boolean passivates = passivation != null && passivation.isLocal() && !actor.isKeyed();
        boolean isStored = parts != null && parts.activationRecord().bytes() != null && !parts.isDeleted();
        boolean isPinned =
                passivates || AdaptingJournal.needsSpecs(actor.environment().journal(actor.path()));
        var current = isPinned || isStored ? ownIfEncodable(actor) : null;
        if (current != null) {
            var stored = persistence.state().parts().activationRecord();
            stored.set(current);
            if (isPinned) {
                stored.pin();
            }
            if (isStored) {
                stored.writeSoon();
            }
        }
    }

    private static byte @Nullable [] encode(Cell root, Cell reader) {
        if (root.isClustered() || !root.hasLastingPath() || root.isPlaceholder()) {
            return null;
        }
        var passivation = root.cold().passivation;
        long idleNanos = passivation == null ? 0 : passivation.idleNanos();
        return StoredSpec.write(
                root.plan(), WritableFactory.argumentsOf(root.factory()), idleNanos, reader.surroundings());
    }
}
