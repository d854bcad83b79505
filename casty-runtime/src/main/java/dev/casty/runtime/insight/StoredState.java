package dev.casty.runtime.insight;

import dev.casty.codec.CodecException;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.durable.FormatGuard;
import dev.casty.runtime.durable.StateParts;
import dev.casty.runtime.recording.RawEdits;
import dev.casty.runtime.signature.Signatures;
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
 * The state of an actor, put together from its entries without its class: each is a map from the names of fields to values, of which a later one
 * counts, and to edits of them. See {@link dev.casty.runtime.durable.StateMemory}, which reads it for the actor.
 */
public final class StoredState {
    /** Under what the behaviours stand, the lowest first. */
    public static final String BEHAVIORS = "@behaviors";

    /** What stands for a field of which only edits are left. */
    public static final byte[] LOST = {}; // no value is that short

    private static final String TYPE = "@type";
    private static final String EDITS = "@edits";
    /** As what the values of the entry were written; that of a {@code @SaveState} method stands among the edits. */
    private static final String SIGNATURES = "@";

    private static final String WAKE_TIME = "";

    /** Under what an entry has how the actor is made by whoever wakes it. */
    public static final String RECIPE = "@recipe";

    /** Under what an entry has the reminders that are new, or cancelled. They are no fields. */
    public static final String REMINDERS = "@reminders";

    private static final byte[] NO_BEHAVIORS = {(byte) 0x90};

    private String type = "";
    private byte[] behaviors = NO_BEHAVIORS;
    /** As they were last written whole. */
    private final Map<String, byte[]> fields = new LinkedHashMap<>();
    /** As what they, and the behaviours, were written, as far as the entries say so. */
    private final Map<String, String> signatures = new HashMap<>();
    /** What was done since to the collections in them. */
    private final Map<String, ByteArrayOutputStream> edits = new HashMap<>();

    /**
     * Takes in the next entry. Behind a snapshot may be changes, as if they were entries of their own.
     *
     * @return the names of the fields that it has written or edited
     * @throws CodecException if it is not what Casty writes; what came before stays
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
                case WAKE_TIME, RECIPE, REMINDERS -> in.skip();
                case BEHAVIORS -> {
                    behaviors = value(in, entry);
                    values.add(key);
                }
                case SIGNATURES -> written = in.unpackString();
                case EDITS -> written += addEdits(in, entry, changed);
                default -> {
                    var value = value(in, entry);
                    if (Parts.KEYS.contains(key)) {
                        fields.merge(key, value, Parts::join);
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

    /** Before an entry may stand when the actor wants to be woken, which looks like another class. */
    private void addType(String written) {
        type = FormatGuard.isMarker(written) ? type : written;
    }

    private void addSignatures(List<String> names, List<String> written) {
        if (names.size() != written.size()) {
            throw new CodecException("\"" + SIGNATURES + "\" has the types of " + written.size()
                    + " values, and there are " + names.size());
        }
        for (int i = 0; i < names.size(); i++) {
            signatures.put(names.get(i), written.get(i));
        }
    }

    /** The signatures that stand among them; empty if there are none. */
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

    /** The class that the entries name; empty if none does. */
    public String type() {
        return type;
    }

    /** Whether the entries are the tombstone of a deleted state. */
    public boolean isTombstone() {
        var tombstone = fields.get(Parts.TOMBSTONE);
        return tombstone != null && StateParts.read(Parts.TOMBSTONE, tombstone).isDeleted();
    }

    /** As what a field, or the behaviours, were written. */
    public String signature(String name) {
        return signatures.getOrDefault(name, Signatures.UNKNOWN);
    }

    /** Whether anything says as what something was written. */
    public boolean hasSignatures() {
        return !signatures.isEmpty();
    }

    /** The behaviours, the lowest first. */
    public byte[] behaviors() {
        return behaviors;
    }

    /** Whether there are any. */
    public boolean hasBehaviors() {
        return !Arrays.equals(behaviors, NO_BEHAVIORS);
    }

    /** The fields as they were last written whole, in the order of their first change; or {@link #LOST}. */
    public Map<String, byte[]> fields() {
        return Collections.unmodifiableMap(fields);
    }

    /** What was done to a field since. */
    public byte[] edits(String field) {
        var since = edits.get(field);
        return since == null ? new byte[0] : since.toByteArray();
    }

    /**
     * What a field holds after that.
     *
     * @throws CodecException if that can't be told without its class
     */
    public byte[] value(String field) {
        var whole = fields.getOrDefault(field, LOST);
        if (whole.length == 0) {
            throw new CodecException("only edits of it are left");
        }
        var since = edits(field);
        if (since.length == 0) {
            return whole;
        }
        var value = RawEdits.apply(whole, since);
        fields.put(field, value);
        edits.remove(field);
        return value;
    }
}
