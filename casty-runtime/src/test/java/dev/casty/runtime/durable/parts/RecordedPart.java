package dev.casty.runtime.durable.parts;

import dev.casty.codec.Surroundings;
import dev.casty.runtime.durable.format.StateEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A state part together with the journal entries that it has written. */
final class RecordedPart<P extends StatePart> {
    private final StateEncoder encoder = new StateEncoder(Surroundings.NONE);
    private final List<byte[]> entries = new ArrayList<>();
    private final Supplier<P> factory;
    private final P part;

    RecordedPart(Supplier<P> factory) {
        this.factory = factory;
        part = factory.get();
    }

    P part() {
        return part;
    }

    boolean hasChange() {
        return part.change(encoder) != null;
    }

    boolean hasSnapshot() {
        return part.snapshot(encoder) != null;
    }

    void commit() {
        entries.add(Objects.requireNonNull(part.change(encoder), "change"));
        part.accept();
    }

    P replayed() {
        return load(entries);
    }

    P fromSnapshot() {
        return load(Stream.ofNullable(part.snapshot(encoder)).toList());
    }

    /** Returns the part itself, and the parts recovered from its entries and from its snapshot. */
    List<P> allForms() {
        return List.of(part, replayed(), fromSnapshot());
    }

    private P load(List<byte[]> stored) {
        var loaded = factory.get();
        for (var entry : stored) {
            var in = encoder.reader(entry);
            for (int left = in.unpackArrayHeader(); left > 0; left--) {
                loaded.load(in);
            }
        }
        return loaded;
    }
}
