package dev.casty.journal.tool.state;

import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.value.MessagePackFormatter;
import dev.casty.journal.tool.value.PrintLimits;
import dev.casty.runtime.inspection.StoredDeliveries;
import dev.casty.runtime.inspection.StoredDeliveries.Message;
import dev.casty.runtime.inspection.StoredState;
import java.io.PrintStream;
import java.util.List;

/** Prints an actor's pending deliveries, its dead letters and the deliveries that it has stashed. */
final class PendingDeliveries {
    private PendingDeliveries() {}

    /** Returns the deliveries in a state, which may be none. */
    static StoredDeliveries of(StoredState state) {
        return StoredDeliveries.read(state.fields().getOrDefault(StoredDeliveries.KEY, new byte[] {(byte) 0x90}));
    }

    static void print(StoredDeliveries deliveries, PrintStream out, PrintLimits limits) {
        print("to deliver:", deliveries.pending(), out, limits);
        print("dead letters, which their receivers can't handle:", deliveries.deadLetters(), out, limits);
    }

    static void printStashed(StoredState state, PrintStream out, PrintLimits limits) {
        print("stashed:", StoredDeliveries.stashed(state), out, limits);
    }

    private static void print(String title, List<Message> letters, PrintStream out, PrintLimits limits) {
        if (!letters.isEmpty()) {
            out.println(title);
        }
        for (var each : letters) {
            var receiver = each.receiver().isEmpty() ? "" : " to " + Text.printable(each.receiver());
            out.println("  " + Text.printable(each.id()) + receiver + ": "
                    + Text.printable(each.type()) + " "
                    + MessagePackFormatter.format(each.message(), limits).text(2));
            if (!each.reason().isEmpty()) {
                out.println("    " + Text.printable(each.reason()));
            }
        }
    }
}
