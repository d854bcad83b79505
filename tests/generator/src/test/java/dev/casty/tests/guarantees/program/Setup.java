package dev.casty.tests.guarantees.program;

/**
 * The spawn settings of a durable top-level actor.
 *
 * @param passivateMillis the idle time before passivation, or 0 for none
 * @param startReminderMillis the interval of a reminder that the start hook sets, or 0 for none
 */
public record Setup(String name, Queue mailbox, OnFailure supervision, int passivateMillis, int startReminderMillis) {
    /** The mailbox. All but the first are bounded, and differ in what happens when they are full. */
    public enum Queue {
        UNBOUNDED,
        FAIL,
        DROP_OLDEST,
        BLOCK
    }

    /** The supervision strategy. */
    public enum OnFailure {
        DEFAULT,
        ONE_RESTART,
        BACKOFF,
        STOP
    }

    /** Returns the default settings. */
    public static Setup plain(String name) {
        return new Setup(name, Queue.UNBOUNDED, OnFailure.DEFAULT, 0, 0);
    }
}
