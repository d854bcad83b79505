package dev.casty.journal.tool.state;

import dev.casty.codec.CodecException;
import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import dev.casty.journal.Entry;
import dev.casty.journal.WakeTime;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.location.NewestRequests;
import dev.casty.journal.tool.value.MessagePackFormatter;
import dev.casty.journal.tool.value.PrintLimits;
import dev.casty.runtime.durable.inspection.OfflineEvents;
import dev.casty.runtime.durable.inspection.OfflineRequests;
import dev.casty.runtime.durable.inspection.StoredParts;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.runtime.durable.signature.JoinedSignatures;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.runtime.durable.tracked.RawEdits;
import dev.casty.runtime.storage.readmodel.LogRecord;
import io.netty.buffer.Unpooled;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** An actor's fields, reminders and deliveries, reconstructed from its journal entries for printing and export. */
public final class ActorState {
    private static final String TYPE = "@type";
    private static final String EDITS = "@edits";
    private static final String SIGNATURES = "@";
    /** The deduplication marks, which are printed like a field. */
    private static final String MARKS = "@arrivals";

    private static final String SAVED_STATE = "@state";

    private final StoredState state = new StoredState();

    /** Returns the state that results from the entries. */
    public static ActorState of(List<Entry> entries) {
        var state = new ActorState();
        entries.forEach(each -> state.add(each.payload()));
        return state;
    }

    /** Applies the next entry; see {@link StoredState#add}. */
    public void add(byte[] entry) {
        state.add(entry);
        reminderCount(); // decodes the reminders, so that a malformed one is reported with its entry
    }

    /** Adds rows from the table of requests, as if the state had their ids. If those are all, it needs no table. */
    public void add(NewestRequests requests) {
        boolean replacesTable = requests.omitted() == 0 && OfflineRequests.needsTable(() -> state);
        if (requests.count() > 0 || replacesTable) {
            state.add(OfflineRequests.change(requests.rows(), replacesTable, WakeTime.NEVER)
                    .payload());
        }
    }

    /** See {@link OfflineRequests#omittedUpToMillis}. */
    public long omittedRequestsMillis() {
        return OfflineRequests.omittedUpToMillis(state);
    }

    /** Adds the events of which the state has only the positions; see {@link OfflineEvents#change}. */
    public void addLoggedEvents(BiFunction<Long, Integer, List<LogRecord>> log) {
        var change = OfflineEvents.change(() -> state, log, WakeTime.NEVER);
        if (change != null) {
            state.add(change.payload());
        }
    }

    /** Prints only the reminders, deliveries, requests and so on. */
    public void printParts(PrintStream out, PrintLimits limits) {
        new PartsPrinter(out, limits).print(state.parts());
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
        return state.parts().reminderCount();
    }

    public StoredParts parts() {
        return state.parts();
    }

    /** Returns the MessagePack type of each field, omitting fields whose base value is lost. */
    public Map<String, ValueType> fieldTypes() {
        var kinds = new LinkedHashMap<String, ValueType>();
        state.keys().forEach(name -> {
            var base = serialized(name);
            if (base.length > 0) {
                kinds.put(name, new Unpacker(Unpooled.wrappedBuffer(base)).nextType());
            }
        });
        return kinds;
    }

    /** Returns the fields and the behavior stack by name, omitting fields whose base value is lost. */
    public Map<String, TypedValue> typedValues() {
        var values = new LinkedHashMap<String, TypedValue>();
        for (var name : state.fields()) {
            if (state.base(name).length > 0) {
                values.put(name, new TypedValue(name, state.signature(name), withEdits(name, new ArrayList<>())));
            }
        }
        var stack = StoredState.BEHAVIORS;
        values.put(stack, new TypedValue(stack, state.signature(stack), state.behaviors()));
        return values;
    }

    /**
     * Serializes the whole state as one snapshot entry.
     *
     * @throws CodecException if the base value of a field is lost
     */
    public byte[] snapshot() {
        var values = new ArrayList<MapItem>();
        var edits = new ArrayList<MapItem>();
        if (!state.type().isEmpty()) {
            values.add(MapItem.ofString(TYPE, state.type()));
        }
        var fields = state.fields();
        if (state.hasSignatures()) {
            var names = Stream.concat(
                    fields.stream(), state.hasBehaviors() ? Stream.of(StoredState.BEHAVIORS) : Stream.empty());
            var all = JoinedSignatures.of(names.map(state::signature).toList());
            // With a saved state, versions that predate signatures must find them among the edits.
            var section = fields.contains(SAVED_STATE) ? edits : values;
            Stream.of(all.marks(), all.types())
                    .filter(Objects::nonNull)
                    .forEach(each -> section.add(MapItem.ofString(SIGNATURES, each)));
        }
        state.keys().forEach(name -> values.add(new MapItem(name, withEdits(name, edits))));
        if (!edits.isEmpty()) {
            values.add(new MapItem(EDITS, MapItem.writeAll(edits)));
        }
        if (state.hasBehaviors()) {
            values.add(new MapItem(StoredState.BEHAVIORS, state.behaviors()));
        }
        for (var key : List.of(StoredState.REMINDERS, StoredState.SPEC)) {
            var part = state.parts().serialize(key);
            if (part != null) {
                values.add(new MapItem(key, part));
            }
        }
        return MapItem.writeAll(values);
    }

    /** Returns a field's value with its edits applied. Edits that need the field's class go to {@code unapplied}. */
    private byte[] withEdits(String name, List<MapItem> unapplied) {
        var base = serialized(name);
        if (base.length == 0) {
            throw new CodecException("the base value of the field " + name + " is lost, and only edits remain");
        }
        var edits = state.edits(name);
        try {
            return edits.length == 0 ? base : RawEdits.applyKeepingOrder(base, edits);
        } catch (CodecException _) {
            unapplied.add(new MapItem(name, RawEdits.concat(edits)));
            return base;
        }
    }

    /** Prints the behaviors, fields, reminders and deliveries. */
    public void print(PrintStream out, PrintLimits limits) {
        if (state.hasBehaviors()) {
            out.println("behaviours, the lowest first:");
            out.println("  "
                    + MessagePackFormatter.format(state.behaviors(), limits).text(2));
        }
        var fields = state.keys().stream()
                .filter(each -> state.fields().contains(each) || each.equals(MARKS))
                .toList();
        out.println(
                state.isTombstone() ? "deleted; this is its tombstone" : fields.isEmpty() ? "no fields" : "fields:");
        for (var name : fields) {
            var signature = state.signature(name);
            var label = signature.equals(Signatures.UNKNOWN) ? "" : " (" + Signatures.label(signature) + ")";
            out.print("  " + Text.printable(name + label) + ": ");
            print(serialized(name), state.edits(name), out, limits);
        }
        printParts(out, limits);
    }

    private byte[] serialized(String key) {
        return Objects.requireNonNullElseGet(state.parts().serialize(key), () -> state.base(key));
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
