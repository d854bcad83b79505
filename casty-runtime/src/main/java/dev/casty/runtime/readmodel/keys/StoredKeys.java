package dev.casty.runtime.readmodel.keys;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The names of one keyed class that have a state, in one kind of storage. All methods block. */
public interface StoredKeys {

    boolean hasState(String name);

    /**
     * Starts a listing. The supplier returns the next few names, possibly none, and null at the end. A call that throws
     * skips nothing, so the listing can continue.
     */
    Supplier<@Nullable List<String>> pages();

    /** Returns the names as a lazy stream, which holds one page at a time. */
    default Stream<String> names() {
        var pages = pages();
        return Stream.<@Nullable List<String>>iterate(List.of(), Objects::nonNull, previous -> pages.get())
                .flatMap(page -> Objects.requireNonNull(page, "page").stream());
    }
}
