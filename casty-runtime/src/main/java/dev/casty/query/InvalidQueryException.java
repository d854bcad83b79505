package dev.casty.query;

/**
 * Thrown for a page token, a page size or a filter value that a query can't use. Such input often comes from a client,
 * and repeating the query doesn't help.
 *
 * @since 0.1.0
 */
public final class InvalidQueryException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    /** Creates an exception whose message doesn't quote the input. */
    public InvalidQueryException(String message) {
        super(message);
    }
}
