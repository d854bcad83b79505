package dev.casty.tests.rollout.conversion;

import java.util.List;
import java.util.stream.Stream;

/**
 * The reply of a wallet.
 *
 * @param caller the node that has asked
 * @param handler the node on which the handler has run
 */
record Reply(String caller, String handler, String value) {
    /** A delivery or a reminder, with the node that has created it and the one that has handled it. */
    record Booking(String id, String origin, String handler) {}

    /** Reads the reply to an audit. */
    boolean hasReminder() {
        return value.startsWith("true");
    }

    /** Reads the reply to an audit. */
    List<Booking> bookings() {
        return Stream.of(value.split(" "))
                .skip(1)
                .map(each -> each.split(",", -1))
                .map(each -> new Booking(each[0], each[1], each[2]))
                .toList();
    }
}
