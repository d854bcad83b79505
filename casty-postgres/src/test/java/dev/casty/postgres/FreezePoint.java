package dev.casty.postgres;

/**
 * The moment at which a process is frozen, and the circumstances.
 *
 * @param step the step of a {@link FreezeScript}
 * @param statement see {@link StatementNames}
 * @param isOfferedBack whether the peer offers the lease back before the process resumes
 */
record FreezePoint(String step, String statement, Freezer.Fault fault, boolean isOfferedBack) {
    @Override
    public String toString() {
        return step + ": " + statement + ", " + fault + (isOfferedBack ? ", offered back" : "");
    }
}
