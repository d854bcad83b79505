package dev.casty.journal.tool.console;

/** Thrown when a command can't be carried out as requested. The message is shown to the user. */
public final class UsageException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public UsageException(String message) {
        super(message);
    }
}
