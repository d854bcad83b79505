package dev.casty.runtime.durable.tracked.compared;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import dev.casty.runtime.durable.tracked.OrderMarks;
import dev.casty.runtime.durable.tracked.edit.Bytes;
import dev.casty.runtime.durable.tracked.watched.ElementEncoder;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A shallow copy of a collection. The copy from the last commit is the baseline with which the next one is compared.
 * Confined to the actor's thread, except for {@link #write}.
 */
public final class Elements {

    final FieldContents.Kind kind;
    final Ordering ordering;

    /** The elements, or the keys of a map. */
    final Column keys;

    final @Nullable Column values;

    private Elements(FieldContents.Kind kind, Ordering ordering, Column keys, @Nullable Column values) {
        this.kind = kind;
        this.ordering = ordering;
        this.keys = keys;
        this.values = values;
    }

    /** Copies the references to the elements of a field, which must not be null. */
    public static Elements of(FieldContents field, ElementEncoder encoder) {
        var collection = field.unwrapped();
        var ordering = Ordering.of(collection, field.kind);
        if (!(collection instanceof Map<?, ?> map)) {
            var elements = ((Collection<?>) collection).toArray();
            return new Elements(field.kind, ordering, new Column(elements, field.codecs.getFirst(), encoder), null);
        }
        var keys = new ArrayList<@Nullable Object>(map.size());
        var values = new ArrayList<@Nullable Object>(map.size());
        for (var entry : map.entrySet()) {
            keys.add(entry.getKey());
            values.add(entry.getValue());
        }
        var keyColumn = new Column(keys.toArray(), field.codecs.getFirst(), encoder);
        var valueColumn = new Column(values.toArray(), field.codecs.getLast(), encoder);
        return new Elements(field.kind, ordering, keyColumn, valueColumn);
    }

    public int size() {
        return keys.size();
    }

    /** Whether edits can turn the earlier collection into this one, as far as their orderings are concerned. */
    public boolean canFollow(Elements earlier) {
        return ordering.canFollow(earlier.ordering);
    }

    /** Compares this copy with a baseline that it {@linkplain #canFollow can follow}, and examines its new elements. */
    public Difference since(Elements baseline) {
        var hunks = Alignment.of(baseline, this);
        if (hunks.isEmpty()) {
            return Difference.NONE;
        }
        hunks.forEach(each -> examine(each.newStart(), each.newStart() + each.added()));
        return ordering.kind() == Ordering.Kind.POSITION
                ? SequenceDiff.of(this, hunks)
                : KeyDiff.of(baseline, this, hunks);
    }

    /** Whether so much differs from a baseline that {@link #examineAndEncode} is cheaper than finding the edits. */
    public boolean isMostlyNew(Elements baseline) {
        return ChangeSample.isBulk(baseline, this);
    }

    /**
     * Examines all elements in a single pass, and returns what {@link #write} would write. If any element is mutable,
     * all of them count as mutable until the next comparison.
     */
    public byte[] examineAndEncode() {
        var columns = columns().toArray(Column[]::new);
        var offsets = new int[size() * columns.length + 1];
        var whole = keys.encoder().encode(out -> writeCurrent(out, columns, offsets), null);
        if (keys.encoder().wasMutable()) {
            for (int at = 0; at < offsets.length - 1; at++) {
                var encoding = Arrays.copyOfRange(whole, offsets[at], offsets[at + 1]);
                columns[at % columns.length].load(at / columns.length, encoding);
            }
        }
        return whole;
    }

    /** Records the offset of each key and value, and that of the end. */
    private void writeCurrent(Packer out, Column[] columns, int[] offsets) {
        int start = out.buffer().writerIndex();
        writeHeader(out);
        int written = 0;
        for (int index = 0; index < size(); index++) {
            for (var each : columns) {
                offsets[written++] = out.buffer().writerIndex() - start;
                each.write(index, out);
            }
        }
        offsets[written] = out.buffer().writerIndex() - start;
    }

    /** Examines all elements, and returns whether the encoded collection has the same ones, byte for byte. */
    public boolean matches(byte[] stored) {
        examine(0, size());
        var plain = OrderMarks.withPlainKeys(stored);
        var in = new Unpacker(Unpooled.wrappedBuffer(plain));
        if (in.nextType() != (values == null ? ValueType.ARRAY : ValueType.MAP)
                || size() != (values == null ? in.unpackArrayHeader() : in.unpackMapHeader())) {
            return false;
        }
        var raw = Bytes.codec(plain);
        var loaded = new Elements(kind, ordering, keys.blank(), values == null ? null : values.blank());
        for (int index = 0; index < size(); index++) {
            for (var each : loaded.columns()) {
                each.load(index, raw.read(in).value());
            }
        }
        return since(loaded) instanceof Difference.None;
    }

    private void examine(int from, int to) {
        columns().forEach(each -> IntStream.range(from, to).forEach(each::encoded));
    }

    List<Column> columns() {
        return values == null ? List.of(keys) : List.of(keys, values);
    }

    boolean isSame(int index, Elements earlier, int earlierIndex) {
        return keys.isSame(index, earlier.keys, earlierIndex)
                && (values == null
                        || values.isSame(index, Objects.requireNonNull(earlier.values, "values"), earlierIndex));
    }

    /** Makes this copy a baseline, in which every element that has not been examined counts as immutable. */
    public Elements settled() {
        columns().forEach(Column::settle);
        return this;
    }

    /** Makes this copy a baseline from which each mutable element differs. */
    public Elements withUnknownValues() {
        columns().forEach(Column::forgetMutable);
        return this;
    }

    public boolean isImmutable() {
        return keys.isImmutable() && (values == null || values.isImmutable());
    }

    /** Returns how many bytes each comparison has to encode. */
    public long mutableBytes() {
        return columns().stream().mapToLong(Column::mutableBytes).sum();
    }

    /** Writes the whole collection, without the mark of its ordering. */
    public void write(Packer out) {
        writeHeader(out);
        var columns = columns();
        for (int index = 0; index < size(); index++) {
            for (var each : columns) {
                each.writeExamined(index, out);
            }
        }
    }

    private void writeHeader(Packer out) {
        if (values == null) {
            out.packArrayHeader(size());
        } else {
            out.packMapHeader(size());
        }
    }
}
