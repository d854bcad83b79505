package dev.casty.postgres.journal;

/** Joins threads without being interrupted. */
final class Threads {
    private Threads() {}

    /** Waits for the thread to end, even if the caller is interrupted. */
    static void join(Thread thread) {
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
