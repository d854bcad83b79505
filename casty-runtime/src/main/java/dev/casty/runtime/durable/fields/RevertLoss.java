package dev.casty.runtime.durable.fields;

import dev.casty.StateException;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.raw.ErasureMerge;
import dev.casty.runtime.durable.raw.SensitiveComponents;
import dev.casty.runtime.durable.signature.Mark;
import dev.casty.runtime.durable.signature.MarkedType;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.spi.StateType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A stored field that doesn't come back when its state is migrated and then reverted, so that writing the reverted state
 * would destroy the value that a rollback needs.
 *
 * @param version the version that has the field
 * @param stored the field as it is written back, with its stored marks, or null if the state lacks it
 * @param original the same value in the type that the migration takes
 * @param reverted what the round trip turns it into, or null if it removes the field
 */
record RevertLoss(
        int version,
        String field,
        @Nullable StoredField stored,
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
            var asStored = Map.copyOf(state.fields());
            var before = state.copy();
            state.migrate(from);
            if (type.reencode(from, before)) {
                var after = state.copy();
                type.revert(from, after);
                for (var field : before.differences(after)) {
                    var original = before.fields().get(field);
                    var reverted = after.fields().get(field);
                    losses.add(new RevertLoss(from, field, whole(asStored.get(field)), original, reverted));
                }
            }
        }
        return List.copyOf(losses);
    }

    private static @Nullable StoredField whole(@Nullable StoredField field) {
        return field == null ? null : new StoredField(field.whole(), field.signature);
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
        } else if (stored == null) {
            state.fields().remove(field);
        } else {
            state.fields().put(field, stored);
        }
    }

    /**
     * Returns the loss that remains after an erasure, which replaces the sensitive parts of the original and those that the
     * actor has changed.
     *
     * @param state the reverted state of the actor
     */
    Optional<RevertLoss> erased(StateType<?> type, StateMigration state) {
        if (stored == null || original == null) {
            return Optional.of(this);
        }
        var current = state.fields().get(field);
        int number = type.numberOf(field);
        // Without marks, nothing says what is sensitive.
        if (!Signatures.hasMarks(stored.signature)
                || isSensitive(stored.signature)
                || isSensitive(original.signature)
                || (number >= 0
                        ? isSensitive(type.signature(number))
                        : type.dropped().contains(field))) {
            return Optional.empty();
        }
        if (current == null || reverted == null) {
            var value = SensitiveComponents.erase(original.value, original.signature, stored.signature);
            return state.isSame(current, reverted) ? Optional.of(with(value, original, current)) : Optional.empty();
        }
        // The bytes of an unchanged set may differ.
        var base = state.isSame(current, reverted) ? current : reverted;
        var merged =
                ErasureMerge.merge(original.value, base.value, current.value, original.signature, stored.signature);
        return Optional.of(with(merged, original, current)).filter(each -> !state.isSame(each.original, current));
    }

    private RevertLoss with(byte[] value, StoredField before, @Nullable StoredField current) {
        if (Arrays.equals(value, before.value)) {
            return new RevertLoss(version, field, stored, original, current);
        }
        var erased = new StoredField(value, Signatures.with(Mark.ERASED, before.signature));
        return new RevertLoss(version, field, erased, erased, current);
    }

    private static boolean isSensitive(String signature) {
        return MarkedType.parse(signature).is(Mark.SENSITIVE);
    }

    String describe() {
        return "the stored value of " + field + " would change if it were migrated from version " + version
                + " and reverted. Fix the two methods, or allow the loss with @Revert(lossy = true)";
    }
}
