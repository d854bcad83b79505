package dev.casty.runtime.durable.fields;

import dev.casty.StateException;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.runtime.durable.raw.UnknownComponents;
import dev.casty.runtime.durable.signature.ChangedComponents;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.runtime.durable.signature.ValueDigest;
import dev.casty.spi.Recorder;
import dev.casty.spi.StateType;
import dev.casty.spi.StoredFields;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the stored fields of a versioned actor, including fields that its class no longer has, and runs the class's
 * migrations on them. Migrations work on a copy, so a failed attempt changes nothing.
 */
final class StateMigration implements StoredFields {
    private final StateType<?> type;
    private final StateEncoder encoder;
    private final Map<String, StoredField> fields = new HashMap<>();
    /** All fields in a state's entries have the same version. */
    private int storedVersion = 1;

    private boolean needsSnapshot;

    /** The fields that migrations have asked for but not found, and for which they declare no default. */
    private final SortedSet<String> lacking = new TreeSet<>();

    /** Explains a failure to decode the field that was taken last. */
    private Supplier<String> changedComponents = () -> "";

    StateMigration(StateType<?> type, StateEncoder encoder) {
        this.type = type;
        this.encoder = encoder;
    }

    void loadVersion(int version) {
        storedVersion = version;
    }

    /** A state is never converted to a version below its stored one, in which it may not fit. */
    int versionToWrite(boolean isTombstone) {
        return fields.isEmpty() || isTombstone ? type.revertsTo() : Math.max(storedVersion, type.revertsTo());
    }

    boolean isOutdated(int version) {
        return storedVersion != version;
    }

    /** Returns the fields by name. They must have no edits. */
    Map<String, StoredField> fields() {
        return fields;
    }

    /** Whether fields have been migrated, so that the journal's copy of them is outdated. */
    boolean needsSnapshot() {
        return needsSnapshot;
    }

    /** Migrates the stored fields to the class's version, and loads the result into the trackers or {@code others}. */
    void migrateInto(
            List<? extends FieldTracker<?>> trackers,
            Map<String, StoredField> others,
            boolean isTombstone,
            int versionToWrite) {
        // A later version's tombstone must not keep the state that replaces it from being restored.
        if (storedVersion > type.version() && !isTombstone) {
            throw new StateException(
                    "the stored state of " + type.name() + " has version " + storedVersion + ", but this class has"
                            + " version " + type.version() + ". The state is unchanged; run the release that wrote it,"
                            + " or a later one",
                    null);
        }
        if (fields.isEmpty()) {
            return;
        }
        migratedTo(type.version()).fields.forEach((name, field) -> {
            int number = type.numberOf(name);
            if (number >= 0) {
                load(field, trackers.get(number));
            } else {
                others.put(name, field);
            }
        });
        fields.clear();
        needsSnapshot = isOutdated(versionToWrite);
    }

    StateMigration copy() {
        var copy = new StateMigration(type, encoder);
        copy.fields.putAll(fields);
        copy.storedVersion = storedVersion;
        return copy;
    }

    StateMigration migratedTo(int version) {
        var copy = copy();
        IntStream.range(storedVersion, version).forEach(copy::migrate);
        return copy;
    }

    SortedSet<String> lacking() {
        return lacking;
    }

    /** Returns the names of the fields that only one state has, or whose values have different meanings. */
    List<String> differences(StateMigration other) {
        return Stream.concat(fields.keySet().stream(), other.fields.keySet().stream())
                .distinct()
                .sorted()
                .filter(name -> !isSame(fields.get(name), other.fields.get(name)))
                .toList();
    }

    boolean isSame(@Nullable StoredField first, @Nullable StoredField second) {
        if (first == null || second == null) {
            return first == null && second == null;
        }
        return first.edits.equals(second.edits)
                && (Arrays.equals(first.value, second.value)
                        || digest(first, second).equals(digest(second, first)));
    }

    private String digest(StoredField field, StoredField other) {
        var orders = field.orders.isEmpty() ? other.orders : field.orders;
        return ValueDigest.of(encoder.reader(field.value), field.signature, orders);
    }

    Map<String, byte[]> migratedValues() {
        var copy = migratedTo(type.version());
        var values = new HashMap<String, byte[]>();
        copy.fields.forEach((name, field) -> values.put(name, field.whole()));
        return values;
    }

    private static void load(StoredField field, FieldTracker<?> tracker) {
        if (field.value.length > 0) {
            tracker.load(field.value);
            tracker.loadSignature(field.signature);
        }
        field.edits.forEach(tracker::loadEdits);
    }

    void migrate(int from) {
        boolean exists;
        try {
            exists = type.migrate(from, this);
        } catch (Exception e) {
            throw new StateException(
                    "the migration of " + type.name() + " from version " + from + " failed: "
                            + (e instanceof CodecException ? e.getMessage() + changedComponents.get() : e.toString())
                            + ". The stored state is unchanged",
                    e);
        }
        if (!exists) {
            throw new StateException(
                    "the stored state of " + type.name() + " needs a migration from version " + from
                            + ", but the class has none. Add a method with @Migrate(from = " + from + ")",
                    null);
        }
    }

    @Override
    public boolean has(String field) {
        return fields.containsKey(field);
    }

    @Override
    public void reportMissing(String field) {
        lacking.add(field);
    }

    @Override
    public Unpacker take(String field, String signature) {
        return take(field, signature, _ -> {
            throw new CodecException(
                    "it was stored as edits of a collection, so it must be read as the same Map, List, Set or Deque");
        });
    }

    @Override
    public Unpacker take(String field, String signature, Consumer<Recorder> codecs) {
        var stored = fields.remove(field);
        if (stored == null) {
            throw new IllegalArgumentException("the state has no field " + field);
        }
        changedComponents = () -> "";
        try {
            Signatures.requireReadable(stored.signature, signature);
            changedComponents = () -> ChangedComponents.describe(stored.signature, signature);
            requireKnown(stored, signature);
            return encoder.reader(stored.edits.isEmpty() ? stored.value : stored.replayed(encoder, codecs, () -> {}));
        } catch (CodecException e) {
            throw new CodecException("the field " + field + " can't be read: " + e.getMessage(), e);
        }
    }

    /** Until a migration is final, a later release may still add components to the version that it reads. */
    private void requireKnown(StoredField stored, String signature) {
        var components =
                type.revertsTo() < type.version() ? UnknownComponents.between(stored.signature, signature) : null;
        var unknown = components == null ? null : components.find(stored.whole());
        if (unknown != null) {
            throw new CodecException("it has a value in the component " + unknown + ", which this release doesn't have."
                    + " Run a release that has it, or discard its values with @Dropped(\"" + unknown + "\")");
        }
    }

    @Override
    public void put(String field, String signature, Consumer<Packer> value) {
        put(field, signature, "", value);
    }

    @Override
    public void put(String field, String signature, String orders, Consumer<Packer> value) {
        var converted = new StoredField(encoder.encode(out -> value.accept(out.ofField())), signature);
        converted.orders = orders;
        fields.put(field, converted);
    }
}
