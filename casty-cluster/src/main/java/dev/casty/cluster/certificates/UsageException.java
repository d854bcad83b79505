package dev.casty.cluster.certificates;

/** Thrown when the arguments of {@code casty-certificates} can't be acted on. The message explains what to change. */
final class UsageException extends RuntimeException {
    private static final long serialVersionUID = 1;

    UsageException(String message) {
        super(message);
    }
}
