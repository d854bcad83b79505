package dev.casty.runtime.durable.fields;

import dev.casty.StateException;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.spi.StateType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A stored field that doesn't come back when its state is migrated and then reverted, so that writing the reverted state
 * would destroy the value that a rollback needs.
 *
 * @param version the version that has the field
 * @param original the stored value, or null if the state lacks the field
 * @param reverted what the round trip turns it into, or null if it removes the field
 */
record RevertLoss(
        int version,
        String field,
        @Nullable StoredField original,
        @Nullable StoredField reverted) {

    /** Runs each migration from {@code version} on and its inverse, on a copy of the stored fields. */
    static List<RevertLoss> find(StateType<?> type, StateMigration stored, int version) throws Exception {
        if (stored.fields().isEmpty()) {
            return List.of();
        }
        var losses = new ArrayList<RevertLoss>();
        var state = stored.migratedTo(version);
        for (int from = version; from < type.version(); from++) {
            var before = state.copy();
            state.migrate(from);
            if (type.reencode(from, before)) {
                var after = state.copy();
                type.revert(from, after);
                for (var field : before.differences(after)) {
                    losses.add(new RevertLoss(
                            from,
                            field,
                            before.fields().get(field),
                            after.fields().get(field)));
                }
            }
        }
        return losses;
    }

    /** Throws a {@link StateException} if a stored value doesn't survive the round trip. */
    static void requireNone(StateType<?> type, StateMigration stored) {
        List<RevertLoss> losses;
        try {
            losses = find(type, stored, stored.versionToWrite(false));
        } catch (Exception e) {
            throw new StateException("the migrated state can't be reverted: " + Descriptions.describe(e), e);
        }
        for (var each : losses) {
            if (each.original != null) {
                throw new StateException(each.describe(), null);
            }
        }
    }

    /**
     * Puts the original value back into a reverted state, unless a handler has changed the field.
     *
     * @throws IllegalStateException if the change would overwrite the original
     */
    void undoIn(StateMigration state) {
        if (!state.isSame(state.fields().get(field), reverted)) {
            if (original != null) {
                throw new IllegalStateException(describe());
            }
        } else if (original == null) {
            state.fields().remove(field);
        } else {
            state.fields().put(field, original);
        }
    }

    String describe() {
        return "the stored value of " + field + " would change if it were migrated from version " + version
                + " and reverted. Fix the two methods, or allow the loss with @Revert(lossy = true)";
    }
}
