package dev.casty.journal.tool.state;

import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.value.MessagePackFormatter;
import dev.casty.journal.tool.value.PrintLimits;
import dev.casty.runtime.inspection.StoredEvents;
import dev.casty.runtime.inspection.StoredState;
import java.io.PrintStream;

/** Prints the events that a state keeps for readers. */
final class KeptEvents {
    private KeptEvents() {}

    static void print(StoredState state, PrintStream out, PrintLimits limits) {
        var events = StoredEvents.of(state);
        int omitted = Math.max(0, events.size() - limits.elements());
        if (!events.isEmpty()) {
            out.println(omitted == 0 ? "events:" : "events, without the oldest " + omitted + ":");
        }
        for (var each : events.subList(omitted, events.size())) {
            out.println("  " + each.position() + ": " + Text.printable(each.type()) + " "
                    + MessagePackFormatter.format(each.bytes(), limits).text(2));
        }
    }
}
