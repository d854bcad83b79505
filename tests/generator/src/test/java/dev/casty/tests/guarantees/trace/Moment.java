package dev.casty.tests.guarantees.trace;

/**
 * A point in a run.
 *
 * @param id a positive number that orders all moments of the run
 * @param millis the virtual or real time since the start
 * @param wallMillis the same, plus the current offset of the wall clock
 */
public record Moment(int id, long millis, long wallMillis) {
    @Override
    public String toString() {
        return "#" + id + " at " + millis + " ms";
    }
}
