package dev.casty.runtime.durable.format;

import dev.casty.codec.Key;
import dev.casty.codec.Packer;
import dev.casty.runtime.durable.signature.JoinedSignatures;
import dev.casty.runtime.durable.signature.Signatures;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes an actor's state as a journal entry. An entry is a MessagePack map from field names to values. A change
 * contains the modified fields; the first entry and snapshots contain all fields. These keys are reserved:
 *
 * <ul>
 *   <li>{@value #TYPE}: the actor's class
 *   <li>{@value #VERSION}: the state's version if it is above 1, in a second map after each entry that names the class
 *   <li>{@value #SIGNATURES}: the concatenated {@linkplain Signatures signatures} of the values; present in the first
 *       entry, in snapshots, and whenever a signature has changed. Their marks precede them, under the same key
 *   <li>{@value #EDITS}: a map from field names to the edits of their collections
 *   <li>{@value #BEHAVIORS}: the behavior stack, bottom first
 *   <li>{@value #REMINDERS}: the reminders
 *   <li>{@value #OUTBOX}: the outbox, and {@value #MARKS}: the deduplication table
 *   <li>{@value #STASH}: the stashed deliveries, and {@value #TOMBSTONE}: the tombstone
 *   <li>{@value #REQUESTS}: the stored replies, {@value #CALLS}: the open calls, and {@value #EVENTS}: the newest events
 *   <li>{@value #ACTIVATION_RECORD}: the spec from which the actor is reactivated
 * </ul>
 *
 * <p>The map may be preceded by a {@link dev.casty.journal.WakeTime}, which is also a map. An entry has one if the
 * actor has a pending wake-up, or if the entry contains any of the {@linkplain #PART_KEYS parts}. The stash and
 * all later parts also need a {@linkplain FormatGuard marker}. An {@link EntryStamp} may follow the map.
 */
public final class EntryWriter {
    public static final String TYPE = "@type";
    public static final String VERSION = "@version";
    public static final String SIGNATURES = "@";
    public static final String EDITS = "@edits";
    public static final String BEHAVIORS = "@behaviors";
    public static final String ACTIVATION_RECORD = "@recipe";
    public static final String REMINDERS = "@reminders";
    public static final String OUTBOX = "@deliveries";
    public static final String MARKS = "@arrivals";
    public static final String STASH = "@inbox";
    public static final String TOMBSTONE = "@tombstone";
    public static final String REQUESTS = "@requests";
    public static final String CALLS = "@calls";
    public static final String EVENTS = "@events";

    /** The keys of the state's parts, in the order in which an entry contains them. */
    public static final List<Key> PART_KEYS = Stream.of(
                    ACTIVATION_RECORD, REMINDERS, OUTBOX, MARKS, STASH, TOMBSTONE, REQUESTS, CALLS, EVENTS)
            .map(Key::of)
            .toList();

    private static final Key TYPE_KEY = Key.of(TYPE);
    private static final Key SIGNATURES_KEY = Key.of(SIGNATURES);
    private static final Key EDITS_KEY = Key.of(EDITS);
    private static final Key BEHAVIORS_KEY = Key.of(BEHAVIORS);

    private EntryWriter() {}

    public static int partIndex(String key) {
        return PART_KEYS.stream().map(Key::name).toList().indexOf(key);
    }

    /** Encodes an entry that changes only parts, which needs no class. */
    public static byte[] write(PartChanges parts, StateEncoder encoder) {
        return encoder.encode(out -> {
            parts.writePrefix(out);
            out.packMapHeader(parts.count());
            parts.write(out);
        });
    }

    /** Encodes an entry for a state of the given version. */
    public static byte[] write(StateSchema type, int version, StateDelta delta, StateEncoder encoder) {
        var changes = delta.fields();
        var stack = delta.behaviors();
        int edits = count(changes, true);
        var signatures = delta.hasSignatures() ? signatures(type, changes, stack != null) : JoinedSignatures.NONE;
        boolean isSigned = !signatures.types().isEmpty();
        boolean isCustom = type.isCustom();
        var parts = delta.parts();
        int reservedKeys = (delta.hasType() ? 1 : 0)
                + (!isSigned ? 0 : isCustom ? 1 : keys(signatures))
                + (edits > 0 ? 1 : 0)
                + (stack == null ? 0 : 1)
                + (parts == null ? 0 : parts.count());
        return encoder.encode(out -> {
            if (parts != null) {
                parts.writePrefix(out);
            }
            out.packMapHeader(count(changes, false) + reservedKeys);
            if (delta.hasType()) {
                out.packKey(TYPE_KEY);
                out.packString(type.name());
            }
            if (isSigned) {
                write(signatures, isCustom, out);
            }
            write(type, changes, false, out);
            if (edits > 0) {
                out.packKey(EDITS_KEY);
                out.packMapHeader(edits);
                write(type, changes, true, out);
            }
            if (stack != null) {
                out.packKey(BEHAVIORS_KEY);
                out.buffer().writeBytes(stack);
            }
            if (parts != null) {
                parts.write(out);
            }
            if (delta.hasType() && version > 1) {
                FormatGuard.writeVersion(out, version);
            }
        });
    }

    /** Writes the signatures. That of a {@code @SaveState} value goes into the otherwise empty map of edits. */
    private static void write(JoinedSignatures signatures, boolean isCustom, Packer out) {
        if (isCustom) {
            out.packKey(EDITS_KEY);
            out.packMapHeader(keys(signatures));
        }
        if (signatures.marks() != null) {
            out.packKey(SIGNATURES_KEY);
            out.packString(signatures.marks());
        }
        out.packKey(SIGNATURES_KEY);
        out.packString(signatures.types());
    }

    private static int keys(JoinedSignatures signatures) {
        return signatures.marks() == null ? 1 : 2;
    }

    /** Concatenates the signatures of the values that are written in full. */
    private static JoinedSignatures signatures(
            StateSchema type, @Nullable FieldChange[] changes, boolean hasBehaviors) {
        var all = new ArrayList<String>();
        for (int field = 0; field < changes.length; field++) {
            var change = changes[field];
            if (change != null && !change.isEdits()) {
                all.add(type.signature(field));
            }
        }
        if (hasBehaviors) {
            all.add(type.behaviorSignature());
        }
        return JoinedSignatures.of(all);
    }

    private static int count(@Nullable FieldChange[] changes, boolean edits) {
        int count = 0;
        for (var each : changes) {
            count += each != null && each.isEdits() == edits ? 1 : 0;
        }
        return count;
    }

    private static void write(StateSchema type, @Nullable FieldChange[] changes, boolean edits, Packer out) {
        for (int field = 0; field < changes.length; field++) {
            var change = changes[field];
            if (change != null && change.isEdits() == edits) {
                out.packKey(type.key(field));
                out.buffer().writeBytes(change.value());
            }
        }
    }
}
