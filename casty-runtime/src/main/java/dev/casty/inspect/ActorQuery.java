package dev.casty.inspect;

import java.util.Objects;

/**
 * The filter, sort order and page for {@link Inspector#actors}. Immutable.
 *
 * <pre>{@code
 * system.inspector().actors(ActorQuery.all().containing("cart").sortedBy(Order.WAITING).limit(20));
 * }</pre>
 *
 * @param parent the path of the actor whose children to list; {@code "/"} for top-level actors, or empty for all actors
 * @param text a case-insensitive substring of the path or class name; empty to match any
 * @param type the exact class name; empty to match any
 * @param troubled whether to list only actors that have failed and not yet recovered
 * @param order the sort order
 * @param offset the number of results to skip; must not be negative
 * @param limit the maximum number of results; must not be negative, and together with the offset must not exceed
 *     {@value #MAX_ROWS}
 * @since 0.1.0
 */
public record ActorQuery(
        String parent, String text, String type, boolean troubled, Order order, int offset, int limit) {
    /**
     * The maximum of offset plus limit. To find an actor beyond this limit, narrow the query with {@link #containing}.
     */
    public static final int MAX_ROWS = 10_000;

    private static final int DEFAULT_LIMIT = 50;

    /** The sort order of the results. */
    public enum Order {
        /** By path, with top-level actors first and unnamed actors last. */
        PATH,
        /** By the number of queued messages, highest first. */
        WAITING
    }

    public ActorQuery {
        Objects.requireNonNull(parent, "parent");
        Objects.requireNonNull(text, "text");
        Objects.requireNonNull(type, "type");
        Objects.requireNonNull(order, "order");
        if (offset < 0 || limit < 0 || (long) offset + limit > MAX_ROWS) {
            throw new IllegalArgumentException(
                    "a query can return only the first " + MAX_ROWS + " actors, but limit was " + limit
                            + " and offset was " + offset + "; narrow it with a search string");
        }
    }

    /** Returns a query for the first 50 actors, sorted by path. */
    public static ActorQuery all() {
        return new ActorQuery("", "", "", false, Order.PATH, 0, DEFAULT_LIMIT);
    }

    /** Returns a copy that matches only the children of this path, or only top-level actors if it is {@code "/"}. */
    public ActorQuery childrenOf(String path) {
        return new ActorQuery(path, text, type, troubled, order, offset, limit);
    }

    /** Returns a copy that matches only actors whose path or class name contains this string, ignoring case. */
    public ActorQuery containing(String part) {
        return new ActorQuery(parent, part, type, troubled, order, offset, limit);
    }

    /** Returns a copy that matches only actors of one class, such as {@code "Cart"}. */
    public ActorQuery ofType(String name) {
        return new ActorQuery(parent, text, name, troubled, order, offset, limit);
    }

    /** Returns a copy that matches only actors that have failed and not yet recovered. */
    public ActorQuery inTrouble() {
        return new ActorQuery(parent, text, type, true, order, offset, limit);
    }

    /** Returns a copy with this sort order. */
    public ActorQuery sortedBy(Order changed) {
        return new ActorQuery(parent, text, type, troubled, changed, offset, limit);
    }

    /** Returns a copy that skips this many results. */
    public ActorQuery from(int first) {
        return new ActorQuery(parent, text, type, troubled, order, first, limit);
    }

    /** Returns a copy with this page size. */
    public ActorQuery limit(int most) {
        return new ActorQuery(parent, text, type, troubled, order, offset, most);
    }
}
