package dev.casty.runtime.dispatch;

/**
 * Decides whether a thread should spin before it parks. Unparking costs about 50 us, but spinning occupies a core, so
 * the policy spins only while recent spins have found work. After repeated misses it stops, and retries on every 32nd
 * wait. Not thread-safe.
 */
public final class Patience {
    private static final int RETRY = 32;

    private final int mostInVain;
    private int inVain;

    /** Creates a policy that stops spinning after this many consecutive misses. */
    public Patience(int mostInVain) {
        this.mostInVain = mostInVain;
    }

    public boolean isWorthIt() {
        return inVain < mostInVain || inVain % RETRY == 0;
    }

    /** Records whether a wait found work before parking. Call it for every wait, including those without a spin. */
    public void note(boolean came) {
        inVain = came ? 0 : inVain + 1;
    }
}
