package dev.casty.benchmarks.flat;

import dev.casty.benchmarks.workload.Tally;

/**
 * A batch of messages that must all be handled before the next batch is sent, which keeps mailboxes small. Each message
 * carries its round.
 *
 * @param share the number of messages that each actor receives
 * @param tally receives each actor's report that it has handled its share
 */
record Round(long share, Tally tally) {
    /** Creates a round of {@code size} messages, divided evenly among the actors. */
    static Round of(int actors, long size) {
        return new Round(size / actors, new Tally(actors));
    }

    /** Returns an actor's count after one more message. When the share is complete, reports it and returns 0. */
    long count(long before) {
        long handled = before + 1;
        if (handled < share) {
            return handled;
        }
        tally.add(handled);
        return 0;
    }
}
