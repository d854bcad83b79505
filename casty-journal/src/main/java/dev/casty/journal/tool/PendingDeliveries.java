package dev.casty.journal.tool;

import dev.casty.runtime.insight.StoredDeliveries;
import dev.casty.runtime.insight.StoredDeliveries.Letter;
import dev.casty.runtime.insight.StoredState;
import java.io.PrintStream;
import java.util.List;

/** Prints an actor's pending deliveries, its dead letters and the deliveries that it has stashed. */
final class PendingDeliveries {
    private PendingDeliveries() {}

    /** Returns the deliveries in a state, which may be none. */
    static StoredDeliveries of(StoredState state) {
        return StoredDeliveries.read(state.fields().getOrDefault(StoredDeliveries.KEY, new byte[] {(byte) 0x90}));
    }

    static void print(StoredDeliveries deliveries, PrintStream out, Limits limits) {
        print("to deliver:", deliveries.waiting(), out, limits);
        print("dead letters, which their receivers can't handle:", deliveries.refused(), out, limits);
    }

    static void printStashed(StoredState state, PrintStream out, Limits limits) {
        print("stashed:", StoredDeliveries.stashed(state), out, limits);
    }

    private static void print(String title, List<Letter> letters, PrintStream out, Limits limits) {
        if (!letters.isEmpty()) {
            out.println(title);
        }
        for (var each : letters) {
            var receiver = each.receiver().isEmpty() ? "" : " to " + Text.printable(each.receiver());
            out.println("  " + Text.printable(each.id()) + receiver + ": "
                    + Text.printable(each.type()) + " "
                    + Values.format(each.message(), limits).text(2));
            if (!each.reason().isEmpty()) {
                out.println("    " + Text.printable(each.reason()));
            }
        }
    }
}
