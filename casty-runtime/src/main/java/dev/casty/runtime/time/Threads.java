package dev.casty.runtime.time;

/** Joins threads without being interrupted. */
public final class Threads {
    private Threads() {}

    /** Waits for the thread to end, even if the caller is interrupted. */
    public static void join(Thread thread) {
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException _) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
