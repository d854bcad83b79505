package dev.casty.spi;

import dev.casty.Behavior;
import dev.casty.StateException;
import dev.casty.codec.Codec;
import dev.casty.codec.CodecException;
import dev.casty.codec.Key;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The generated descriptor of a {@code @Durable} actor's state: its persisted fields, with the serialization code and
 * dirty-checking strategy for each. Each durable class has one immutable instance.
 *
 * <p>This class deliberately has no nested types. Generated subclasses would inherit them, and they would shadow
 * application types with the same names.
 *
 * @param <A> the actor's class
 * @since 0.1.0
 */
public abstract class StateType<A> {
    /** The name under which the value from a {@code @SaveState} method is stored. No field can have this name. */
    public static final String CUSTOM = "@state";

    static final String UNKNOWN = ".";

    private final List<Key> keys;
    private final Map<String, Integer> numbers = new HashMap<>();

    /** Constructor for generated subclasses, which pass the stable names of the persisted fields in numbering order. */
    protected StateType(String... fields) {
        keys = Stream.of(fields).map(Key::of).toList();
        for (int field = 0; field < fields.length; field++) {
            numbers.put(fields[field], field);
        }
    }

    /** Returns the stable name of the actor's class, which is its binary name unless it has a {@code @StableName}. */
    public abstract String name();

    /** Returns the number of persisted fields, which are numbered from 0. */
    public final int size() {
        return keys.size();
    }

    /** Returns the pre-encoded name of a field. */
    public final Key key(int field) {
        return keys.get(field);
    }

    /** Returns the number of the persisted field with this name, or -1 if there is none. */
    public final int numberOf(String field) {
        return numbers.getOrDefault(field, -1);
    }

    /**
     * Returns the field's type signature, a compact description of its serialized type. It keeps another version of the
     * class from misreading the value as a different type with a similar encoding. The default denotes an unknown
     * type, which suits the handwritten encodings of Casty's own actors.
     */
    public String signature(int field) {
        return UNKNOWN;
    }

    /** Returns the {@linkplain #signature type signature} of the actor's behaviors. */
    public String behaviorSignature() {
        return UNKNOWN;
    }

    /** Returns the names of the removed fields whose stored values {@code @Dropped} discards. */
    public Set<String> dropped() {
        return Set.of();
    }

    /** Returns the version that {@code @StateVersion} declares. */
    public int version() {
        return 1;
    }

    /**
     * Converts stored fields from version {@code from} to the next version.
     *
     * @return false if the class has no such migration
     * @throws Exception if the {@code @Migrate} method fails
     */
    public boolean migrate(int from, StoredFields fields) throws Exception {
        return false;
    }

    /** Returns the lowest version that the {@code @Revert} methods lead to, or the class's own if there are none. */
    public int revertsTo() {
        return version();
    }

    /**
     * Converts fields from version {@code to + 1} back to version {@code to}.
     *
     * @throws Exception if the {@code @Revert} method fails, or its result doesn't migrate to the same values
     */
    public void revert(int to, StoredFields fields) throws Exception {
        throw new IllegalArgumentException(name() + " can't be reverted to version " + to);
    }

    /**
     * Decodes and encodes the fields that the migration from a version takes, so that they can be compared with the
     * result of {@link #revert}.
     *
     * @return false if the {@code @Revert} method doesn't have to restore those fields
     */
    public boolean reencode(int version, StoredFields fields) {
        return false;
    }

    /** Checks that a field has survived being reverted and migrated again. */
    protected static void requireRestored(String field, @Nullable Object value, @Nullable Object restored) {
        if (!Objects.deepEquals(comparable(value), comparable(restored))) {
            throw new IllegalStateException("the value of " + field
                    + " would change if it were reverted and migrated again. Use such a value only after the"
                    + " @Revert method has been removed");
        }
    }

    /** An {@code ArrayDeque} or a {@code PriorityQueue} is equal only to itself. */
    private static @Nullable Object comparable(@Nullable Object value) {
        if (value instanceof PriorityQueue<?> queue) {
            return queue.stream().collect(Collectors.groupingBy(each -> each, Collectors.counting()));
        }
        return value instanceof Queue<?> queue ? new ArrayList<>(queue) : value;
    }

    /** Returns the fields that {@code @Queryable} exposes, or null if there are none. */
    public @Nullable QueryableFields queryable() {
        return null;
    }

    /** Returns the descriptor of the class's {@code @View}, or null if it has none. */
    public @Nullable ViewType<A, ?> view() {
        return null;
    }

    /** Returns the dirty-checking strategy for a field. */
    public abstract Detection detection(int field);

    /** Returns whether {@link #recorded} accepts a field, so that only its changed elements have to be written. */
    public boolean isCollection(int field) {
        return detection(field) == Detection.EDITS;
    }

    /** Returns whether {@link #recorded} assigns the recorder's result to a field. */
    public boolean isWrappable(int field) {
        return detection(field) == Detection.EDITS;
    }

    /** Returns whether an element of a field can change only through the collections that its codec writes. */
    public boolean mayHaveImmutableElements(int field) {
        return detection(field) == Detection.EDITS;
    }

    /** Returns whether code that the processor couldn't read may give a field's initial collection to a helper. */
    public boolean mayBeShared(int field) {
        return false;
    }

    /** Returns the raw bits of a field that uses {@link Detection#BITS}. */
    public long bits(A actor, int field) {
        throw new IllegalArgumentException(key(field).name() + " is not primitive");
    }

    /** Returns the value of a field that uses {@link Detection#IDENTITY}. */
    public @Nullable Object value(A actor, int field) {
        throw new IllegalArgumentException(key(field).name() + " is mutable");
    }

    /**
     * Passes the {@linkplain #isCollection collection} in a field to the recorder, and returns the result. If the field
     * {@link #isWrappable}, the result is also assigned to it.
     */
    public @Nullable Object recorded(A actor, int field, Recorder recorder) {
        throw new IllegalArgumentException(
                "the journal holds edits of a collection, but the field is no longer a Map, List, Set or Deque."
                        + " Restore its type, and move its contents to a new field");
    }

    /**
     * Assigns a former value to a {@linkplain #isCollection collection} field that is neither final nor {@linkplain
     * #isWrappable wrappable}, and returns it. Leaves any other field alone, and returns null.
     */
    public @Nullable Object assigned(A actor, int field, @Nullable Object collection) {
        return null;
    }

    /** Restores the static type of a value that was taken from the same field. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    protected static <C> @Nullable C formerValue(@Nullable Object collection) {
        return (C) collection;
    }

    /**
     * Returns whether the current value of a field has an order that is not stored, so that it can be recovered only
     * into a sorted collection that the constructor has created.
     */
    public boolean dependsOnInitialOrder(A actor, int field) {
        return false;
    }

    /** Writes the value of a field. */
    public abstract void write(A actor, int field, Packer out);

    /** Reads a value and assigns it to the field. A collection that can't be replaced is refilled in place. */
    public abstract void read(A actor, int field, Unpacker in);

    /** Like {@link #read}, but refills the collection that a field which {@link #mayBeShared} already has. */
    public void readInPlace(A actor, int field, Unpacker in) {
        read(actor, field, in);
    }

    /** Writes the data that is needed to recreate one of the actor's behaviors. */
    public void writeBehavior(Behavior behavior, Packer out) {
        throw new IllegalArgumentException(behavior.getClass().getName() + " is not a behavior of " + name());
    }

    /** Gives a behavior the persisted values of another of its class, as far as its fields can be changed. */
    public void copyBehavior(Behavior from, Behavior to) {}

    /** Gives the collection or map of a behavior's final field the contents of another, if it can be modified. */
    protected static void copyContents(@Nullable Object from, @Nullable Object to) {
        if (!Objects.equals(from, to)) {
            refilledInPlace(to, from);
        }
    }

    /** Recreates a behavior that was written by {@link #writeBehavior}. */
    public Restored<?> readBehavior(A actor, Unpacker in) {
        in.unpackSingleEntry("a behavior of " + name());
        throw new CodecException(
                "the stored behavior is " + in.unpackKey() + ", but the class no longer has behaviors");
    }

    /** Calls a {@code @SaveState} method, wrapping a checked exception in a {@link StateException}. */
    protected static <T> T saved(Callable<T> method) {
        try {
            return method.call();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new StateException("the @SaveState method failed: " + e, e);
        }
    }

    /**
     * Calls a {@code @LoadState} method unless the saved value is null, wrapping a checked exception in a
     * {@link StateException}.
     */
    protected static <T> void load(@Nullable T saved, Loading<T> method) {
        if (saved == null) {
            return;
        }
        try {
            method.load(saved);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new StateException("the @LoadState method failed: " + e, e);
        }
    }

    /**
     * Copies recovered elements into a collection like {@code kept}, which the constructor created, so that the field
     * keeps its class and ordering. Returns {@code read} instead if {@code kept} is null, if its class can't hold all
     * the elements, or if only {@code read} is sorted.
     */
    public static <E extends @Nullable Object, C extends Collection<E>> @Nullable C refilled(
            @Nullable C kept, @Nullable C read) {
        return kept == null || read == null ? read : Alike.filledOr(kept, read, false);
    }

    /** Like {@link #refilled(Collection, Collection)}, for a map. */
    public static <K extends @Nullable Object, V extends @Nullable Object, M extends Map<K, V>> @Nullable M refilled(
            @Nullable M kept, @Nullable M read) {
        return kept == null || read == null ? read : Alike.filledOr(kept, read, false);
    }

    /** Like {@link #refilled(Collection, Collection)}, but fills {@code kept} itself, which other objects refer to. */
    protected static <C> @Nullable C refilledInPlace(@Nullable C kept, @Nullable C read) {
        return kept == null || read == null ? read : Alike.filledOr(kept, read, true);
    }

    /**
     * Returns the recovered elements in a collection or map that has the comparator of {@code kept}.
     *
     * @param inPlace whether to fill {@code kept} itself, because other objects refer to it
     * @throws CodecException if that comparator rejects an element, or considers two of them equal
     */
    protected static <C> @Nullable C sortedLike(C kept, @Nullable Object read, boolean inPlace) {
        if (read == null) {
            return null;
        }
        var sorted = Alike.filled(kept, read, inPlace);
        if (sorted == null) {
            throw new CodecException(
                    "the comparator of the constructor's collection does not accept all stored elements as distinct");
        }
        return sorted;
    }

    /** Writes a value with the codec of its declared type or of a supertype. */
    protected static <T> void writeAs(Packer out, @Nullable T value, Codec<? super T> codec) {
        out.packNullable(value, codec);
    }

    /** Returns whether a value is a sorted collection or map whose comparator can't be stored with it. */
    protected static boolean hasComparator(@Nullable Object value) {
        var comparator = value == null ? null : Alike.comparator(value);
        return comparator != null
                && !comparator.equals(Comparator.naturalOrder())
                && !comparator.equals(String.CASE_INSENSITIVE_ORDER);
    }

    /** Returns whether a queue is ordered by priority, which its declared type doesn't reveal. */
    protected static boolean isPriorityQueue(@Nullable Queue<?> value) {
        return value instanceof PriorityQueue;
    }

    /** Refills a collection in place, because its field is final or its comparator can't be serialized. */
    protected static <T extends @Nullable Object> void refill(
            @Nullable Collection<T> kept, Unpacker in, Codec<? extends Collection<T>> codec) {
        var read = in.unpackNullable(codec);
        if (kept == null) {
            return;
        }
        try {
            Alike.replace(kept, read == null ? List.of() : read);
        } catch (UnsupportedOperationException e) {
            requireConstant(read != null && Alike.holdsSame(kept, read), e);
        }
    }

    /** Like {@link #refill(Collection, Unpacker, Codec)}, for a map. */
    protected static <K extends @Nullable Object, V extends @Nullable Object> void refill(
            @Nullable Map<K, V> kept, Unpacker in, Codec<? extends Map<K, V>> codec) {
        var read = in.unpackNullable(codec);
        if (kept == null) {
            return;
        }
        try {
            kept.clear();
            if (read != null) {
                kept.putAll(read);
            }
        } catch (UnsupportedOperationException e) {
            requireConstant(kept.equals(read), e);
        }
    }

    /**
     * Accepts an unmodifiable collection, such as {@code List.of("admin")}, only if it already holds the stored
     * elements.
     */
    private static void requireConstant(boolean holdsSame, UnsupportedOperationException refusal) {
        if (!holdsSame) {
            throw new IllegalStateException(
                    "the collection is unmodifiable and differs from the stored value. If it is a constant, mark the"
                            + " field transient; if it is state, use a modifiable collection",
                    refusal);
        }
    }
}
