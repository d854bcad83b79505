package dev.casty.runtime.dispatch;

/**
 * Decides whether a thread should spin before it parks. Unparking costs about 50 us, but spinning occupies a core, so
 * the policy spins only while recent spins have found work. After repeated misses it stops, and retries on every 32nd
 * wait. Threads may share a policy without locking, because a lost update only adds or omits a few spins.
 */
public final class SpinPolicy {
    private static final int RETRY_INTERVAL = 32;

    private final int maxMisses;
    private int misses;

    /** Creates a policy that stops spinning after this many consecutive misses. */
    public SpinPolicy(int maxMisses) {
        this.maxMisses = maxMisses;
    }

    public boolean shouldSpin() {
        return misses < maxMisses || misses % RETRY_INTERVAL == 0;
    }

    /** Records whether a wait found work before parking. Call it for every wait, including those without a spin. */
    public void record(boolean foundWork) {
        if (!foundWork) {
            misses = misses == Integer.MAX_VALUE ? maxMisses : misses + 1;
        } else if (misses != 0) { // a needless write would invalidate the cache line on other cores
            misses = 0;
        }
    }
}
