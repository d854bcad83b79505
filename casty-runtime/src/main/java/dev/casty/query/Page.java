package dev.casty.query;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * One page of a query's result. Pages are not a snapshot: together they contain every item that matches and keeps its
 * sort value throughout, exactly once. An item whose sort value changes may be repeated or missed.
 *
 * @param items the items in the query's order; may be fewer than requested even if more pages follow
 * @param next the token for the next page of the same query, or an empty string if this page is the last. It is safe in
 *     a URL, and valid on every node. It contains the last item's key and sort value, which are not encrypted
 * @param <T> the type of the items
 * @since 0.1.0
 */
public record Page<T>(List<T> items, String next) {
    /** The largest page size. */
    public static final int MAX_SIZE = 1_000;

    /** Copies the items. */
    public Page {
        items = List.copyOf(items);
        Objects.requireNonNull(next, "next");
    }

    /** Returns whether no page follows this one. */
    public boolean isLast() {
        return next.isEmpty();
    }

    /** Returns a page with the same token and converted items. */
    public <U> Page<U> map(Function<? super T, ? extends U> converter) {
        return new Page<>(items.stream().<U>map(converter).toList(), next);
    }
}
