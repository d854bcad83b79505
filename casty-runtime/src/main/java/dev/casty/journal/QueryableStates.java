package dev.casty.journal;

import dev.casty.codec.CodecException;
import dev.casty.runtime.host.TypeIndex;
import dev.casty.runtime.insight.Parts;
import dev.casty.runtime.insight.StoredState;
import dev.casty.runtime.journal.StateForm;
import dev.casty.runtime.json.JsonState;
import dev.casty.spi.ActorType;
import java.util.List;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/**
 * Makes queryable states out of entries, for journals that {@linkplain OpenJournal#keepsQueryableStates keep} such: actors that were written before their
 * class asked for it have none until they change. It knows all actor classes of the program. For one thread.
 */
public final class QueryableStates {
    private static final byte[] NOTHING = {};

    private final TypeIndex types = TypeIndex.load();
    private final List<StateForm> forms = ServiceLoader.load(StateForm.class).stream()
            .map(ServiceLoader.Provider::get)
            .toList();

    /** Looks for the actor classes of the program. */
    public QueryableStates() {}

    /** Whether any actor class of the program asks for such states. */
    public boolean areWanted() {
        return types.all().values().stream()
                .map(ActorType::state)
                .anyMatch(each -> each != null && each.queryable() != null);
    }

    /**
     * The state under a key, as {@link Receipt#queryableState} has had it with the last change; null if there is no state, or if the actor's class asks for
     * nothing.
     *
     * @throws CodecException if the actor's class is not in this program, or the entries can't be read
     */
    public @Nullable QueryableState of(String key, Stored stored) {
        var state = new StoredState();
        var entries = entries(key, stored.entries());
        if (Parts.isTombstone(entries)) {
            return null;
        }
        for (var entry : entries) {
            state.add(entry.payload());
        }
        var type = state.type().isEmpty() ? null : types.require(state.type()).state();
        return type == null || type.queryable() == null
                ? null
                : JsonState.of(type, field -> value(state, type.key(field).name()), state.behaviors());
    }

    /** What the actor itself has written; nothing if the key is no actor's. */
    private List<Entry> entries(String key, List<Entry> entries) {
        var form = forms.stream().filter(each -> each.covers(key)).findFirst();
        if (entries.isEmpty() || form.isEmpty()) {
            return entries;
        }
        return form.get().path(key) == null ? List.of() : form.get().read(key, entries);
    }

    private static byte[] value(StoredState state, String field) {
        return state.fields().containsKey(field) ? state.value(field) : NOTHING;
    }
}
