package dev.casty.journal.tool.console;

/** The exit statuses of {@code casty-journal}. */
public final class ExitStatus {
    public static final int OK = 0;
    /** The journal is damaged. */
    public static final int DAMAGED = 1;
    /** The command could not be carried out. */
    public static final int FAILED = 2;

    private ExitStatus() {}
}
