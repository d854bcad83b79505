package dev.casty.runtime.durable.inspection;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.inspect.StateField;
import dev.casty.inspect.StateHistory;
import dev.casty.inspect.StateHistory.Step;
import dev.casty.inspect.Value;
import dev.casty.journal.Entry;
import dev.casty.journal.Stored;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.spi.ActorType;
import dev.casty.spi.StateType;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts an actor's live fields, or its history in the journal, to values that an inspector can display. */
public final class StateDisplay {
    /** At most this much of a field is serialized for display, because the actor is blocked meanwhile. */
    private static final int MAX_FIELD_BYTES = 64 * 1024;
    /** Padding for a truncated value, so that a large collection's header still passes the decoder's size check. */
    private static final int PADDING_BYTES = 16 * 1024 * 1024;

    private static final int MAX_STEPS = 200;
    private static final int MAX_EVENTS = 20;

    private StateDisplay() {}

    /** Returns an actor's fields. Must be called on the actor's thread. */
    public static List<StateField> of(StateType<Object> type, Object actor, Set<String> hidden) {
        var fields = new ArrayList<StateField>();
        for (int field = 0; field < type.size(); field++) {
            int number = field;
            var name = type.key(field).name();
            var signature = type.signature(field);
            var value = hidden.contains(name)
                    ? new Value.Hidden()
                    : valueOf(signature, hidden, out -> type.write(actor, number, out));
            fields.add(new StateField(name, label(signature), value));
        }
        return fields;
    }

    /** Returns the fields, followed by the positions and classes of the newest events. Their contents may be sensitive. */
    public static List<StateField> withEvents(List<StateField> fields, @Nullable StateParts parts) {
        if (parts == null || !parts.hasEvents() || parts.events().window().size() == 0) {
            return fields;
        }
        var window = parts.events().window();
        int omitted = Math.max(0, window.size() - MAX_EVENTS);
        var newest = StoredParts.eventsOf(window, omitted).stream()
                .map(each -> new Value.Entry(new Value.Literal(each.id()), new Value.Literal(each.simpleName())))
                .toList();
        var events = new StateField(
                EntryWriter.EVENTS, "", new Value.Entries(newest.reversed(), window.size() - newest.size()));
        return Stream.concat(fields.stream(), Stream.of(events)).toList();
    }

    /** Returns the value that {@code writing} encodes, with the components named in {@code hidden} redacted. */
    public static Value valueOf(String signature, Set<String> hidden, Consumer<Packer> writing) {
        var out = Unpooled.buffer(256, MAX_FIELD_BYTES);
        boolean isComplete = true;
        try {
            writing.accept(new Packer(out, DisplayAddresses.INSTANCE).ofField());
        } catch (IndexOutOfBoundsException full) {
            isComplete = false;
        } catch (RuntimeException e) { // a custom codec may throw anything
            return unreadable(e);
        }
        var bytes = ByteBufUtil.getBytes(out);
        try {
            return isComplete
                    ? DisplayValueReader.read(bytes, signature, hidden)
                    : DisplayValueReader.readTruncated(bytes, signature, hidden, PADDING_BYTES);
        } catch (RuntimeException e) {
            return unreadable(e);
        }
    }

    static Value unreadable(RuntimeException cause) {
        return new Value.Literal("can't be shown: " + cause.getMessage());
    }

    static String label(String signature) {
        return signature.equals(Signatures.UNKNOWN) ? "" : Signatures.label(signature);
    }

    /**
     * Returns the changes that have led to a stored state.
     *
     * @param running the class of the actor if it is in memory
     * @param classes finds a class by its stable name. All values of an unknown class are redacted
     */
    public static StateHistory history(
            Stored stored, @Nullable ActorType<?, ?> running, Function<String, @Nullable ActorType<?, ?>> classes) {
        Function<String, @Nullable ActorType<?, ?>> own = running == null ? classes : _ -> running;
        var state = new StoredState();
        var previews = new FieldPreviews(state);
        var steps = new ArrayList<Step>();
        int later = stored.entries().size();
        for (var entry : stored.entries()) {
            if (--later < MAX_STEPS) {
                steps.add(step(stored.sequence() - later, entry, state, previews, own));
            } else {
                addOmitted(entry, state);
            }
        }
        return new StateHistory(
                state.type(),
                List.copyOf(steps),
                stored.entries().size() - steps.size(),
                PendingWorkReader.of(state.parts(), own.apply(state.type()), classes));
    }

    private static void addOmitted(Entry entry, StoredState state) {
        try {
            state.add(entry.payload());
        } catch (CodecException _) {
            // The later steps show as much of the state as could be read.
        }
    }

    private static Step step(
            long number,
            Entry entry,
            StoredState state,
            FieldPreviews previews,
            Function<String, @Nullable ActorType<?, ?>> classes) {
        boolean isSnapshot = entry.kind() == Entry.Kind.SNAPSHOT;
        int bytes = entry.payload().length;
        try {
            var names = state.add(entry.payload()).fields();
            var type = classes.apply(state.type());
            return new Step(number, isSnapshot, bytes, previews.of(names, type == null ? null : type.sensitive()), "");
        } catch (CodecException e) {
            return new Step(number, isSnapshot, bytes, List.of(), "the entry can't be read: " + e.getMessage());
        }
    }
}
