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
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The base class of the queries that are generated for a {@code @View}. A query is immutable, so each filter returns a
 * new one. Without an order, rows are sorted by the actor's name. Text is compared by code point, and null is greater
 * than any other value.
 *
 * <p>The methods that run a query block, and activate no actor. They throw a {@link ViewNotReadyException} while the
 * columns that it filters or sorts by are being backfilled, and a {@link dev.casty.journal.JournalException} if the
 * storage is unavailable.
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
        return value == null
                ? withFilter(column, ViewSelection.Operator.IS_NULL, List.of())
                : withFilter(column, ViewSelection.Operator.IN, List.of(value));
    }

    /** Adds a condition with values that must not be null. */
    protected final ViewSelection withFilter(int column, ViewSelection.Operator operator, Collection<?> values) {
        if (values.size() > MAX_ALTERNATIVES) {
            throw new InvalidQueryException(
                    "a filter must have at most " + MAX_ALTERNATIVES + " values, but had " + values.size());
        }
        var filters = new ArrayList<>(selection.filters());
        var operands = values.stream().map(each -> stored(column, each)).toList();
        filters.add(new ViewSelection.Filter(column, operator, operands));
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
     * Returns the page that a token refers to, or the first one if the token is empty. A token is only a position in
     * the order, so an actor whose sort value changes between two pages may be on both or on neither. To change the
     * actors that a query finds, use {@link #stream} or no order.
     *
     * @throws InvalidQueryException if the size is not from 1 to {@value Page#MAX_SIZE}, or the token is not from a
     *     query with the same filters and order
     */
    public final Page<Listed<R, T>> page(int size, String token) {
        return entries(size, Objects.requireNonNull(token, "token")).map(this::listed);
    }

    /** Returns the number of matching rows, in time that grows with that number. */
    public final long count() {
        return QuerySource.of(system).viewCount(key, selection);
    }

    /**
     * Returns the matching rows, and each actor at most once. The stream blocks while it loads the next page, so it is
     * not a snapshot, and a row may have changed since it was loaded.
     *
     * <p>Without an order, every actor that matches throughout is returned. With an order, the stream misses an actor
     * whose sort value moves from the unread part to the part that was already loaded. To process every actor while
     * they change, use no order.
     *
     * <p>A sorted stream needs up to 43 bytes for each actor that it has returned, and throws an
     * {@link IllegalStateException} after ten million rows. A stream without an order has no limit.
     */
    public final Stream<Listed<R, T>> stream() {
        // A changed row can move ahead of the cursor, unless the order is by name.
        Predicate<String> isNew = selection.sortColumn() < 0 ? name -> true : new SeenNames(SeenNames.MAX_NAMES)::add;
        // Pages are loaded one at a time even in a parallel stream, unlike the stages that follow.
        return Stream.<@Nullable Page<Listed<R, T>>>iterate(
                        newRows("", isNew),
                        Objects::nonNull,
                        last -> last == null || last.isLast() ? null : newRows(last.next(), isNew))
                .flatMap(each -> Objects.requireNonNull(each, "page").items().stream());
    }

    private Page<Listed<R, T>> newRows(String token, Predicate<String> isNew) {
        var page = entries(Page.MAX_SIZE, token);
        var unseen = page.items().stream().filter(each -> isNew.test(each.getKey()));
        return new Page<>(unseen.map(this::listed).toList(), page.next());
    }

    /** Returns a page of rows with the names of their actors. */
    private Page<Map.Entry<String, T>> entries(int size, String token) {
        return QuerySource.of(system).viewPage(key, view, selection, size, token);
    }

    private Listed<R, T> listed(Map.Entry<String, T> entry) {
        return new Listed<>(
                key.ref(system, entry.getKey()),
                String.join(",", Objects.requireNonNull(key.parts(entry.getKey()), "key")),
                entry.getValue());
    }
}
