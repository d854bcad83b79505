package dev.casty.runtime.inspection;

import dev.casty.codec.CodecException;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.durable.format.FormatGuard;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.signature.Signatures;
import dev.casty.runtime.tracked.RawEdits;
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
 * Reconstructs an actor's state from its journal entries, without the actor's class. Each entry maps field names to new
 * values or to edits of a collection. A running actor uses {@link dev.casty.runtime.durable.fields.StateTracker} instead.
 */
public final class StoredState {
    /** The key of the behavior stack, which is stored from bottom to top. */
    public static final String BEHAVIORS = "@behaviors";

    /** The placeholder for a field whose edits survive but whose base value is lost. */
    public static final byte[] LOST = {}; // no real value is empty

    private static final String TYPE = "@type";
    private static final String EDITS = "@edits";
    /** The key of the type signatures of an entry's values. That of a {@code @SaveState} method is among the edits. */
    private static final String SIGNATURES = "@";

    private static final String WAKE_TIME = "";

    /** The key of the stored spec, from which the actor is reactivated. */
    public static final String SPEC = "@recipe";

    /** The key of the added and canceled reminders, which are not treated as a field. */
    public static final String REMINDERS = "@reminders";

    private static final byte[] NO_BEHAVIORS = {(byte) 0x90};

    private String type = "";
    private byte[] behaviors = NO_BEHAVIORS;
    /** The last full value of each field. */
    private final Map<String, byte[]> fields = new LinkedHashMap<>();
    /** The type signatures of the fields and behaviors, where the entries have them. */
    private final Map<String, String> signatures = new HashMap<>();
    /** The collection edits since each field's last full value. */
    private final Map<String, ByteArrayOutputStream> edits = new HashMap<>();

    /**
     * Applies the next entry. A snapshot may be followed by changes in the same payload.
     *
     * @return the names of the fields that the entry wrote or edited
     * @throws CodecException if the entry is malformed; everything before the error remains applied
     */
    public Set<String> add(byte[] entry) {
        var in = new Unpacker(Unpooled.wrappedBuffer(entry));
        var changed = new LinkedHashSet<String>();
        do {
            addNext(in, entry, changed);
        } while (in.hasRemaining());
        return changed;
    }

    private void addNext(Unpacker in, byte[] entry, Set<String> changed) {
        var values = new ArrayList<String>();
        var written = "";
        for (int left = in.unpackMapHeader(); left > 0; left--) {
            var key = in.unpackKey();
            switch (key) {
                case TYPE -> addType(in.unpackString());
                case WAKE_TIME, FormatGuard.KEY, SPEC, REMINDERS -> in.skip();
                case BEHAVIORS -> {
                    behaviors = value(in, entry);
                    values.add(key);
                }
                case SIGNATURES -> written = in.unpackString();
                case EDITS -> written += addEdits(in, entry, changed);
                default -> {
                    var value = value(in, entry);
                    if (ReservedFields.KEYS.contains(key)) {
                        fields.merge(key, value, ReservedFields::concat);
                    } else {
                        fields.put(key, value);
                        edits.remove(key);
                        values.add(key);
                    }
                }
            }
        }
        changed.addAll(values);
        if (!written.isEmpty()) {
            addSignatures(values, Signatures.split(written));
        }
    }

    /** Ignores format markers, which are disguised as class names so that older versions reject the entry. */
    private void addType(String written) {
        type = FormatGuard.isMarker(written) ? type : written;
    }

    private void addSignatures(List<String> names, List<String> written) {
        if (names.size() != written.size()) {
            throw new CodecException("\"" + SIGNATURES + "\" has the types of " + written.size()
                    + " values, but the entry has " + names.size());
        }
        for (int i = 0; i < names.size(); i++) {
            signatures.put(names.get(i), written.get(i));
        }
    }

    /** Applies an entry's edits, and returns the signatures among them or an empty string. */
    private String addEdits(Unpacker in, byte[] entry, Set<String> changed) {
        var written = "";
        for (int left = in.unpackMapHeader(); left > 0; left--) {
            var field = in.unpackKey();
            if (field.equals(SIGNATURES)) {
                written = in.unpackString();
                continue;
            }
            fields.putIfAbsent(field, LOST);
            edits.computeIfAbsent(field, any -> new ByteArrayOutputStream()).writeBytes(value(in, entry));
            changed.add(field);
        }
        return written;
    }

    private static byte[] value(Unpacker in, byte[] entry) {
        int start = in.offset();
        in.skip();
        return Arrays.copyOfRange(entry, start, in.offset());
    }

    /** Returns the name of the actor's class, or an empty string if no entry names it. */
    public String type() {
        return type;
    }

    /** Whether the entries are the tombstone of a deleted state. */
    public boolean isTombstone() {
        var tombstone = fields.get(ReservedFields.TOMBSTONE);
        return tombstone != null
                && StateParts.read(ReservedFields.TOMBSTONE, tombstone).isDeleted();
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

    /** Returns the last full value of each field, or {@link #LOST}, in the order in which they were first written. */
    public Map<String, byte[]> fields() {
        return Collections.unmodifiableMap(fields);
    }

    /** Returns the edits to a field since its last full value. */
    public byte[] edits(String field) {
        var pendingEdits = edits.get(field);
        return pendingEdits == null ? new byte[0] : pendingEdits.toByteArray();
    }

    /**
     * Returns a field's value with its edits applied.
     *
     * @throws CodecException if the base value is lost, or the edits can't be applied without the actor's class
     */
    public byte[] value(String field) {
        var base = fields.getOrDefault(field, LOST);
        if (base.length == 0) {
            throw new CodecException("its base value is lost, and only edits remain");
        }
        var pendingEdits = edits(field);
        if (pendingEdits.length == 0) {
            return base;
        }
        var value = RawEdits.apply(base, pendingEdits);
        fields.put(field, value);
        edits.remove(field);
        return value;
    }
}
