package dev.casty.runtime.inspection;

import dev.casty.inspect.StateField;
import dev.casty.inspect.Value;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.parts.EventWindow;
import dev.casty.runtime.durable.parts.StateParts;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the events that a state keeps for readers, without the actor's class. */
public final class StoredEvents {
    /** The key of the events in a journal entry. */
    public static final String KEY = EntryWriter.EVENTS;

    private static final int MAX_INSPECTED = 20;

    /**
     * A stored event.
     *
     * @param type the stable name of its class
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Event(String position, String type, byte[] bytes) {}

    private StoredEvents() {}

    /** Returns the events, oldest first. */
    public static List<Event> of(StoredState state) {
        var elements = state.fields().get(KEY);
        if (elements == null) {
            return List.of();
        }
        var window = StateParts.read(KEY, elements).events().window();
        return IntStream.range(0, window.size())
                .mapToObj(index -> new Event(
                        positionOf(window, index),
                        window.get(index).message().type(),
                        window.get(index).message().bytes()))
                .toList();
    }

    private static String positionOf(EventWindow window, int index) {
        return window.positionAfter(index + 1).toPublic().text();
    }

    /** Returns the fields, followed by the positions and classes of the newest events. Their contents may be sensitive. */
    public static List<StateField> addTo(List<StateField> fields, @Nullable StateParts parts) {
        if (parts == null || !parts.hasEvents() || parts.events().window().size() == 0) {
            return fields;
        }
        var window = parts.events().window();
        int omitted = Math.max(0, window.size() - MAX_INSPECTED);
        var newest = IntStream.range(omitted, window.size())
                .mapToObj(index -> new Value.Entry(
                        new Value.Literal(positionOf(window, index)),
                        new Value.Literal(window.get(index).message().simpleName())))
                .toList();
        var events = new StateField(KEY, "", new Value.Entries(newest.reversed(), omitted));
        return Stream.concat(fields.stream(), Stream.of(events)).toList();
    }
}
