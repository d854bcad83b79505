package dev.casty.runtime.storage.tenure;

/**
 * Admits one actor's turns to the {@link Tenure}, and remembers in which one its state was last known to be current. Confined to the
 * actor's thread unless noted.
 */
public final class TenureGuard {
    public final Tenure tenure;
    private final String path;

    private boolean isInTurn;
    private long validIn = Tenure.NONE;
    private Tenure.Pin pin = Tenure.Pin.NONE;

    public TenureGuard(Tenure tenure, String path) {
        this.tenure = tenure;
        this.path = path;
    }

    public long validIn() {
        return validIn;
    }

    /** Records that the state equals the journal's in this tenure. */
    public void validated(long number) {
        validIn = number;
    }

    /** Whether another process may have changed the state. */
    public boolean isInDoubt() {
        return validIn == Tenure.NONE || validIn != tenure.current();
    }

    /** Returns the {@linkplain Tenure#admission admission}. A yielding journal then waits for {@link #leave}. */
    public long enter() {
        if (!isInTurn) {
            isInTurn = true;
            tenure.enter(this, path);
        }
        return tenure.admission(this, path);
    }

    /** Like {@link #mayAct}, without entering. */
    public boolean mayContinue() {
        return validIn != Tenure.NONE && tenure.admission(this, path) == validIn;
    }

    /** Enters, and returns whether the actor may act on the state that it has. */
    public boolean mayAct() {
        return (isInTurn || mayContinue()) && validIn != Tenure.NONE && enter() == validIn;
    }

    public void leave(Tenure.Pin next) {
        if (pin != next) {
            pin = next;
            tenure.pin(this, path, pin);
        }
        if (isInTurn) {
            isInTurn = false;
            tenure.leave(this);
        }
    }

    /** See {@link Tenure#request}. Replaces an earlier request. Thread-safe. */
    public void request(Runnable wakeUp) {
        tenure.request(this, path, wakeUp);
    }

    /** See {@link Tenure#isBusyElsewhere}. Thread-safe. */
    public boolean isBusyElsewhere() {
        return tenure.isBusyElsewhere(this, path);
    }
}
