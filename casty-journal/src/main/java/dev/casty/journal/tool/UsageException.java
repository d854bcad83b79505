package dev.casty.journal.tool;

/** Thrown when a command can't be carried out as requested. The message is shown to the user. */
final class UsageException extends RuntimeException {
    private static final long serialVersionUID = 1;

    UsageException(String message) {
        super(message);
    }
}
