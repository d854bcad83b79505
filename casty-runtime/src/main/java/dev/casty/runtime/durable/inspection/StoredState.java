package dev.casty.runtime.durable.inspection;

import dev.casty.codec.CodecException;
import dev.casty.codec.Unpacker;
import dev.casty.journal.Entry;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.format.FormatGuard;
import dev.casty.runtime.durable.layout.EntryConverter;
import dev.casty.runtime.durable.layout.Layout;
import dev.casty.runtime.durable.signature.JoinedSignatures;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.runtime.durable.tracked.RawEdits;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An actor's state, reconstructed from its journal entries without the actor's class. This is the one read model of the
 * inspector and its dashboard, of repairs and of {@code casty-journal}. A running actor uses
 * {@link dev.casty.runtime.durable.fields.StateTracker} instead.
 *
 * <p>Each entry maps field names to new values or to edits of a collection, and adds elements to the {@link StoredParts}.
 * The state refers to the entries instead of copying them, so they must not change. Not thread-safe.
 */
public final class StoredState {
    /** The key of the behavior stack, which is stored from bottom to top. */
    public static final String BEHAVIORS = EntryWriter.BEHAVIORS;

    /** The key of the stored spec, from which the actor is reactivated. */
    public static final String SPEC = EntryWriter.ACTIVATION_RECORD;

    /** The key of the added and canceled reminders. */
    public static final String REMINDERS = EntryWriter.REMINDERS;

    private static final String WAKE_TIME = "";
    private static final byte[] NO_BEHAVIORS = {(byte) 0x90};

    /** The placeholder for a field whose edits survive but whose base value is lost. No real value is empty. */
    private static final EntrySlice LOST = EntrySlice.of(new byte[0]);

    private final StoredParts parts = new StoredParts();

    /** The fields and the {@linkplain ReservedFields#KEYS reserved keys}, in the order in which they were first written. */
    private final Set<String> keys = new LinkedHashSet<>();

    /** The last full value of each field. */
    private final Map<String, EntrySlice> fields = new LinkedHashMap<>();

    /** The type signatures of the fields and behaviors, where the entries have them. */
    private final Map<String, String> signatures = new HashMap<>();

    /** The collection edits since each field's last full value. */
    private final Map<String, List<EntrySlice>> edits = new HashMap<>();

    private String type = "";
    private byte[] behaviors = NO_BEHAVIORS;

    /**
     * The keys that an entry has written.
     *
     * @param fields the fields that it wrote or edited, and {@link #BEHAVIORS}
     * @param parts the keys of the parts to which it added elements
     */
    public record Written(Set<String> fields, Set<String> parts) {}

    /**
     * Reads an actor's entries.
     *
     * @throws CodecException if one is malformed
     */
    public static StoredState of(List<Entry> entries) {
        var state = new StoredState();
        entries.forEach(each -> state.add(each.payload()));
        return state;
    }

    /** Returns the {@link #type}, reading only as many entries as that takes. */
    public static String typeOf(List<Entry> entries) {
        var state = new StoredState();
        for (var each = entries.iterator(); each.hasNext() && state.type.isEmpty(); ) {
            state.add(each.next().payload());
        }
        return state.type;
    }

    /** Like {@link #typeOf(List)}, for the entries of a key in either layout. Returns an empty string if they are unreadable. */
    public static String typeOf(String key, List<Entry> entries) {
        try {
            return typeOf(
                    key.startsWith("/")
                            ? entries
                            : entries.stream()
                                    .map(each -> EntryConverter.convert(each, Layout.STANDALONE))
                                    .toList());
        } catch (CodecException | IndexOutOfBoundsException unreadable) {
            return ""; // the actor's activation reports it
        }
    }

    /**
     * Returns whether an actor's entries lack their beginning, or false if they aren't an actor's. Sequence numbers can't
     * show that, because they continue after a deletion. However, the first entry with fields always names the class.
     */
    public static boolean lacksFirstEntry(String key, List<Entry> entries) {
        boolean isStandalone = key.startsWith("/");
        if (!isStandalone && !key.startsWith("shared:/")) {
            return false;
        }
        var state = new StoredState();
        try {
            for (var each : entries) {
                var entry = isStandalone ? each : EntryConverter.convert(each, Layout.STANDALONE);
                if (!state.add(entry.payload()).fields().isEmpty()) {
                    return state.type().isEmpty();
                }
            }
            return false;
        } catch (CodecException | IndexOutOfBoundsException unreadable) {
            return false; // the actor's activation reports it
        }
    }

    /** Formats a stored class name as inspectors show it. */
    public static String withoutPackage(String name) {
        return name.substring(name.lastIndexOf('.') + 1).replace('$', '.');
    }

    /**
     * Applies the next entry. A snapshot may be followed by changes in the same payload.
     *
     * @throws CodecException if the entry is malformed; everything before the error remains applied
     */
    public Written add(byte[] entry) {
        var in = new Unpacker(Unpooled.wrappedBuffer(entry));
        var written = new Written(new LinkedHashSet<>(), new LinkedHashSet<>());
        do {
            addMap(in, entry, written);
        } while (in.hasRemaining());
        return written;
    }

    private void addMap(Unpacker in, byte[] entry, Written written) {
        var values = new ArrayList<String>();
        var types = JoinedSignatures.NONE;
        for (int left = in.unpackMapHeader(); left > 0; left--) {
            var key = in.unpackKey();
            switch (key) {
                case EntryWriter.TYPE -> addType(in.unpackString());
                case WAKE_TIME, FormatGuard.KEY -> in.skip();
                case BEHAVIORS -> {
                    behaviors = EntrySlice.next(in, entry).bytes();
                    values.add(key);
                }
                case EntryWriter.SIGNATURES -> types = types.and(in.unpackString());
                case EntryWriter.EDITS -> types = addEdits(in, entry, written.fields(), types);
                case SPEC, REMINDERS -> addPart(key, EntrySlice.next(in, entry), written);
                default -> {
                    var value = EntrySlice.next(in, entry);
                    keys.add(key);
                    if (ReservedFields.KEYS.contains(key)) {
                        addPart(key, value, written);
                    } else {
                        fields.put(key, value);
                        edits.remove(key);
                        values.add(key);
                    }
                }
            }
        }
        written.fields().addAll(values);
        if (!types.types().isEmpty()) {
            addSignatures(values, types);
        }
    }

    private void addPart(String key, EntrySlice elements, Written written) {
        parts.add(key, elements);
        written.parts().add(key);
    }

    /** Ignores format markers, which are stored in place of a class name. */
    private void addType(String written) {
        type = FormatGuard.isMarker(written) ? type : written;
    }

    private void addSignatures(List<String> names, JoinedSignatures joined) {
        var written = joined.split(Signatures.split(joined.types()));
        if (names.size() != written.size()) {
            throw new CodecException("\"" + EntryWriter.SIGNATURES + "\" has the types of " + written.size()
                    + " values, but the entry has " + names.size());
        }
        for (int i = 0; i < names.size(); i++) {
            signatures.put(names.get(i), written.get(i));
        }
    }

    /** Applies an entry's edits, and returns its signatures with those among them, as of a {@code @SaveState} method. */
    private JoinedSignatures addEdits(Unpacker in, byte[] entry, Set<String> changed, JoinedSignatures earlier) {
        var written = earlier;
        for (int left = in.unpackMapHeader(); left > 0; left--) {
            var field = in.unpackKey();
            if (field.equals(EntryWriter.SIGNATURES)) {
                written = written.and(in.unpackString());
                continue;
            }
            keys.add(field);
            fields.putIfAbsent(field, LOST);
            edits.computeIfAbsent(field, _ -> new ArrayList<>()).add(EntrySlice.next(in, entry));
            changed.add(field);
        }
        return written;
    }

    /** Returns the name of the actor's class, or an empty string if no entry names it. */
    public String type() {
        return type;
    }

    /** Returns the state's version, which is 1 unless an entry has another. */
    public int version() {
        var stored = base(EntryWriter.VERSION);
        return stored.length == 0 ? 1 : new Unpacker(Unpooled.wrappedBuffer(stored)).unpackInt();
    }

    /** Whether the entries are the tombstone of a deleted state. */
    public boolean isTombstone() {
        return parts.isTombstone();
    }

    public StoredParts parts() {
        return parts;
    }

    /** Returns the type signature of a field or of the behaviors. */
    public String signature(String name) {
        return signatures.getOrDefault(name, Signatures.UNKNOWN);
    }

    public boolean hasSignatures() {
        return !signatures.isEmpty();
    }

    /** Returns the serialized behavior stack. */
    public byte[] behaviors() {
        return behaviors;
    }

    public boolean hasBehaviors() {
        return !Arrays.equals(behaviors, NO_BEHAVIORS);
    }

    /** Returns the names of the fields, in the order in which they were first written. */
    public Set<String> fields() {
        return Collections.unmodifiableSet(fields.keySet());
    }

    /** Like {@link #fields}, and with the {@linkplain ReservedFields#KEYS reserved keys} that the state has. */
    public Set<String> keys() {
        return Collections.unmodifiableSet(keys);
    }

    /** Returns the last full value of a field, or an empty array if that is lost. */
    public byte[] base(String field) {
        return fields.getOrDefault(field, LOST).bytes();
    }

    byte[] requireBase(String field) {
        var base = base(field);
        if (base.length == 0) {
            throw new CodecException("its base value is lost, and only edits remain");
        }
        return base;
    }

    /** Like {@link #edits}, with one array for each entry. */
    List<EntrySlice> editsOf(String field) {
        return edits.getOrDefault(field, List.of());
    }

    /** Returns the edits to a field since its last full value. */
    public byte[] edits(String field) {
        var all = new ByteArrayOutputStream();
        editsOf(field).forEach(each -> all.writeBytes(each.bytes()));
        return all.toByteArray();
    }

    /**
     * Returns a field's value with its edits applied.
     *
     * @throws CodecException if the base value is lost, or the edits can't be applied without the actor's class
     */
    public byte[] value(String field) {
        var base = requireBase(field);
        if (!edits.containsKey(field)) {
            return base;
        }
        var value = RawEdits.apply(base, edits(field));
        fields.put(field, EntrySlice.of(value));
        edits.remove(field);
        return value;
    }
}
