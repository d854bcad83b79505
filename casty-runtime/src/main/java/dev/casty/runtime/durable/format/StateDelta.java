package dev.casty.runtime.durable.format;

import org.jspecify.annotations.Nullable;

/**
 * The difference between an actor's state and its last journal entry.
 *
 * @param fields indexed by field number; null for an unchanged field
 * @param behaviors the encoded behavior stack, or null if it is unchanged
 * @param hasType whether the entry must name the actor's class, because no earlier entry does
 * @param hasSignatures whether the entry must include signatures, because the stored ones are different or missing
 * @param parts the changes to everything other than fields and behaviors, or null if there are none
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record StateDelta(
        @Nullable FieldChange[] fields,
        byte @Nullable [] behaviors,
        boolean hasType,
        boolean hasSignatures,
        @Nullable PartChanges parts) {
    /** Merges this delta with an earlier one. Returns null if that is impossible, or slower than writing both. */
    public @Nullable StateDelta mergedAfter(StateDelta before, StateEncoder encoder) {
        var merged = fields.clone();
        for (int field = 0; field < merged.length; field++) {
            var change = merged[field];
            var earlier = before.fields[field];
            if (change == null) {
                merged[field] = earlier;
            } else if (change.value().length > ChangeEntry.MAX_COALESCED_BYTES) {
                return null;
            } else if (change.isEdits() && earlier != null) {
                if (!earlier.isEdits()) {
                    return null;
                }
                merged[field] = new FieldChange(encoder.concat(earlier.value(), change.value()), true);
            }
        }
        return new StateDelta(
                merged,
                behaviors == null ? before.behaviors : behaviors,
                hasType || before.hasType,
                hasSignatures || before.hasSignatures,
                parts == null ? before.parts : parts.mergedAfter(before.parts, encoder));
    }
}
