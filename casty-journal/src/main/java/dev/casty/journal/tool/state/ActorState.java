package dev.casty.journal.tool.state;

import dev.casty.codec.CodecException;
import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.value.MessagePackFormatter;
import dev.casty.journal.tool.value.PrintLimits;
import dev.casty.runtime.inspection.ReservedFields;
import dev.casty.runtime.inspection.StoredDeliveries;
import dev.casty.runtime.inspection.StoredEvents;
import dev.casty.runtime.inspection.StoredRequests;
import dev.casty.runtime.inspection.StoredState;
import dev.casty.runtime.signature.Signatures;
import dev.casty.runtime.tracked.RawEdits;
import io.netty.buffer.Unpooled;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** An actor's fields, reminders and deliveries, reconstructed from its journal entries for printing and export. */
public final class ActorState {
    private static final String TYPE = "@type";
    private static final String EDITS = "@edits";
    private static final String SIGNATURES = "@";
    private static final String SAVED_STATE = "@state";

    private final StoredState state = new StoredState();
    private final PendingReminders reminders = new PendingReminders();

    /** Applies the next entry; see {@link StoredState#add}. */
    public void add(byte[] entry) {
        state.add(entry);
        reminders.add(entry);
    }

    /** Returns the name of the actor's class, or an empty string if no entry names it. */
    public String type() {
        return state.type();
    }

    public boolean isTombstone() {
        return state.isTombstone();
    }

    /** Returns the number of pending reminders. */
    public int reminderCount() {
        return reminders.count();
    }

    /** Returns the pending deliveries and dead letters. */
    public StoredDeliveries deliveries() {
        return PendingDeliveries.of(state);
    }

    /** Returns the MessagePack type of each field, omitting fields whose base value is lost. */
    public Map<String, ValueType> fieldTypes() {
        var kinds = new LinkedHashMap<String, ValueType>();
        state.fields().forEach((name, base) -> {
            if (base.length > 0) {
                kinds.put(name, new Unpacker(Unpooled.wrappedBuffer(base)).nextType());
            }
        });
        return kinds;
    }

    /**
     * Serializes the whole state as one snapshot entry.
     *
     * @throws CodecException if the base value of a field is lost
     */
    public byte[] snapshot() {
        var snapshot = new SnapshotBuilder();
        if (!state.type().isEmpty()) {
            snapshot.put(TYPE, state.type());
        }
        var fields = state.fields();
        if (state.hasSignatures()) {
            var all = fields.keySet().stream()
                    .filter(each -> !ReservedFields.KEYS.contains(each))
                    .map(state::signature)
                    .collect(Collectors.joining());
            snapshot.putSignatures(
                    SIGNATURES,
                    all + (state.hasBehaviors() ? state.signature(StoredState.BEHAVIORS) : ""),
                    fields.containsKey(SAVED_STATE));
        }
        fields.forEach((name, base) -> {
            if (base.length == 0) {
                throw new CodecException("the base value of the field " + name + " is lost, and only edits remain");
            }
            snapshot.put(name, base, state.edits(name));
        });
        snapshot.putEdits(EDITS);
        if (state.hasBehaviors()) {
            snapshot.put(StoredState.BEHAVIORS, state.behaviors(), new byte[0]);
        }
        reminders.putInto(snapshot);
        return snapshot.toBytes();
    }

    /** Prints the behaviors, fields, reminders and deliveries. */
    public void print(PrintStream out, PrintLimits limits) {
        if (state.hasBehaviors()) {
            out.println("behaviours, the lowest first:");
            out.println("  "
                    + MessagePackFormatter.format(state.behaviors(), limits).text(2));
        }
        var fields = new LinkedHashMap<>(state.fields());
        fields.remove(StoredDeliveries.KEY);
        fields.remove(ReservedFields.INBOX);
        fields.remove(ReservedFields.TOMBSTONE);
        fields.keySet().removeAll(StoredRequests.KEYS);
        fields.remove(StoredEvents.KEY);
        out.println(
                state.isTombstone() ? "deleted; this is its tombstone" : fields.isEmpty() ? "no fields" : "fields:");
        fields.forEach((name, base) -> {
            var signature = state.signature(name);
            var label = signature.equals(Signatures.UNKNOWN) ? "" : " (" + Signatures.label(signature) + ")";
            out.print("  " + Text.printable(name + label) + ": ");
            print(base, state.edits(name), out, limits);
        });
        reminders.print(out, limits);
        PendingDeliveries.print(deliveries(), out, limits);
        PendingDeliveries.printStashed(state, out, limits);
        KeptEvents.print(state, out, limits);
        print("open calls:", StoredRequests.calls(state), out);
        print("remembered requests:", StoredRequests.requests(state), out);
    }

    private static void print(String title, List<String> lines, PrintStream out) {
        if (!lines.isEmpty()) {
            out.println(title);
            lines.forEach(each -> out.println("  " + Text.printable(each)));
        }
    }

    private static void print(byte[] base, byte[] edits, PrintStream out, PrintLimits limits) {
        if (base.length == 0) {
            out.println("unknown, because only its edits remain");
            return;
        }
        var value = base;
        var problem = "";
        if (edits.length > 0) {
            try {
                value = RawEdits.apply(base, edits);
            } catch (CodecException e) {
                problem = Text.printable(e.getMessage());
            }
        }
        out.println(MessagePackFormatter.format(value, limits).text(2));
        if (!problem.isEmpty()) {
            out.println("    and edits since, which can't be applied without its class: " + problem);
        }
    }
}
