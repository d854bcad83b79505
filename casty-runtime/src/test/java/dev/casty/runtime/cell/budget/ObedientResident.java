package dev.casty.runtime.cell.budget;

/** Loads and leaves at once. */
final class ObedientResident extends Resident {
    static final int BYTES = 1_000;

    private final MemoryBudget budget;

    ObedientResident(MemoryBudget budget) {
        this.budget = budget;
    }

    @Override
    protected Class<?> actorClass() {
        return Object.class;
    }

    @Override
    protected long lastUseNanos(long otherwise) {
        return otherwise;
    }

    @Override
    protected boolean isUrgent(long waitedNanos, boolean isOverloaded) {
        return false;
    }

    @Override
    protected long timeoutNanos() {
        return Long.MAX_VALUE;
    }

    @Override
    protected boolean isEnding() {
        return false;
    }

    @Override
    protected void load() {
        budget.resize(this, BYTES);
    }

    @Override
    protected void evict(boolean isLastResort) {
        budget.removeEvicted(this, 0);
    }
}
