package dev.casty.cluster.authority;

/**
 * Indicates that an {@link Authority} didn't respond in time, for example because too few of its members were
 * reachable. A read is safe to retry. A write may have taken effect or may still do so later, so read the register
 * before retrying it.
 *
 * @since 0.1.0
 */
public final class AuthorityUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public AuthorityUnavailableException(String message) {
        super(message);
    }
}
