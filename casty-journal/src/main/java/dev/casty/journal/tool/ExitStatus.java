package dev.casty.journal.tool;

/** The exit statuses of {@code casty-journal}. */
final class ExitStatus {
    static final int OK = 0;
    /** The journal is damaged. */
    static final int DAMAGED = 1;
    /** The command could not be carried out. */
    static final int FAILED = 2;

    private ExitStatus() {}
}
