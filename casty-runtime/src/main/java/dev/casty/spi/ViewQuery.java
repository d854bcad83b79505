package dev.casty.spi;

import dev.casty.ActorRef;
import dev.casty.ActorSystem;
import dev.casty.query.InvalidQueryException;
import dev.casty.query.Listed;
import dev.casty.query.Page;
import dev.casty.query.ViewNotReadyException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The base class of the queries that are generated for a {@code @View}. A query is immutable, so each filter returns a new
 * one. Without an order, rows are sorted by the actor's name. Text is compared by code point, and null is greater than any
 * other value.
 *
 * <p>The methods that run a query block, and activate no actor. They throw a {@link ViewNotReadyException} while the
 * columns that it filters or sorts by are being backfilled, and a {@link dev.casty.journal.JournalException} if the storage
 * is unavailable.
 *
 * @param <R> the actor's generated ref class
 * @param <T> the row's class
 * @since 0.1.0
 */
public abstract class ViewQuery<R extends ActorRef, T> {
    private static final int MAX_ALTERNATIVES = 1_000;

    private final ActorSystem system;
    private final KeyType<R> key;
    private final ViewType<?, T> view;
    private final ViewSelection selection;

    /** Creates a query for all rows. */
    protected ViewQuery(ActorSystem system, KeyType<R> key, ViewType<?, T> view) {
        this.system = Objects.requireNonNull(system, "system");
        this.key = key;
        this.view = view;
        selection = ViewSelection.ALL;
    }

    /** Creates a query like another one, with a different selection. */
    protected ViewQuery(ViewQuery<R, T> base, ViewSelection selection) {
        system = base.system;
        key = base.key;
        view = base.view;
        this.selection = selection;
    }

    /** Adds the condition that a column has a value, which may be null. */
    protected final ViewSelection withValue(int column, @Nullable Object value) {
        return withFilter(
                column,
                value == null ? ViewSelection.Operator.IS_NULL : ViewSelection.Operator.IN,
                value == null ? List.of() : List.of(value));
    }

    /** Adds a condition with values that must not be null. */
    protected final ViewSelection withFilter(int column, ViewSelection.Operator operator, Collection<?> values) {
        if (values.size() > MAX_ALTERNATIVES) {
            throw new InvalidQueryException(
                    "a filter must have at most " + MAX_ALTERNATIVES + " values, but had " + values.size());
        }
        var filters = new ArrayList<>(selection.filters());
        filters.add(new ViewSelection.Filter(
                column,
                operator,
                values.stream().map(each -> stored(column, each)).toList()));
        return new ViewSelection(filters, selection.sortColumn(), selection.isDescending());
    }

    private Object stored(int column, Object value) {
        try {
            return Objects.requireNonNull(view.columns().get(column).store(value), "value");
        } catch (IllegalArgumentException e) {
            throw new InvalidQueryException(String.valueOf(e.getMessage()));
        }
    }

    /** Replaces the order. */
    protected final ViewSelection withOrder(int column, boolean isDescending) {
        return new ViewSelection(selection.filters(), column, isDescending);
    }

    /** Returns the first page. */
    public final Page<Listed<R, T>> page(int size) {
        return page(size, "");
    }

    /**
     * Returns the page that a token refers to, or the first one if the token is empty.
     *
     * @throws InvalidQueryException if the size is not from 1 to {@value Page#MAX_SIZE}, or the token is not from a query with
     *     the same filters and order
     */
    public final Page<Listed<R, T>> page(int size, String token) {
        return source().viewPage(key, view, selection, size, Objects.requireNonNull(token, "token"))
                .map(each -> new Listed<>(
                        key.ref(system, each.getKey()),
                        String.join(",", Objects.requireNonNull(key.parts(each.getKey()), "key")),
                        each.getValue()));
    }

    /** Returns the number of matching rows, in time that grows with that number. */
    public final long count() {
        return source().viewCount(key, selection);
    }

    /** Returns all matching rows. The stream blocks while it loads the next page. */
    public final Stream<Listed<R, T>> stream() {
        return Stream.<@Nullable Page<Listed<R, T>>>iterate(
                        page(Page.MAX_SIZE),
                        Objects::nonNull,
                        last -> last == null || last.isLast() ? null : page(Page.MAX_SIZE, last.next()))
                .flatMap(each -> Objects.requireNonNull(each, "page").items().stream());
    }

    private QuerySource source() {
        return QuerySource.of(system);
    }
}
