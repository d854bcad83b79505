package dev.casty.journal.tool.state;

import dev.casty.codec.Packer;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.value.MessagePackFormatter;
import dev.casty.journal.tool.value.PrintLimits;
import dev.casty.runtime.inspection.StoredReminders;
import dev.casty.runtime.inspection.StoredReminders.Pending;
import dev.casty.runtime.inspection.StoredState;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;

/** Collects an actor's pending reminders from its entries, for printing and export. */
final class PendingReminders {
    private final StoredReminders reminders = new StoredReminders();

    /** Applies the next entry. */
    void add(byte[] entry) {
        reminders.add(entry);
    }

    int count() {
        return reminders.pending().size();
    }

    /** Adds the pending reminders to a snapshot, and the stored spec. */
    void putInto(SnapshotBuilder snapshot) {
        var pending = reminders.pending();
        if (!pending.isEmpty()) {
            var all = Unpooled.buffer();
            new Packer(all).packArrayHeader(pending.size());
            pending.forEach(each -> all.writeBytes(each.serialized()));
            snapshot.put(StoredState.REMINDERS, ByteBufUtil.getBytes(all), new byte[0]);
        }
        if (reminders.spec().length > 0) {
            snapshot.put(StoredState.SPEC, reminders.spec(), new byte[0]);
        }
    }

    /** Prints the reminders, earliest first. */
    void print(PrintStream out, PrintLimits limits) {
        var pending = reminders.pending();
        if (!pending.isEmpty()) {
            out.println("reminders:");
        }
        pending.forEach(each -> out.println("  " + Text.printable(each.name()) + ": " + text(each, limits)));
    }

    private static String text(Pending pending, PrintLimits limits) {
        var again = pending.intervalMillis() == 0 ? "" : ", and every " + Duration.ofMillis(pending.intervalMillis());
        return Instant.ofEpochMilli(pending.dueMillis()) + again + ", " + Text.printable(pending.type()) + " "
                + MessagePackFormatter.format(pending.message(), limits).text(2);
    }
}
