package dev.casty.journal;

import dev.casty.StateException;
import dev.casty.codec.CodecException;
import dev.casty.codec.Surroundings;
import dev.casty.runtime.durable.fields.StateTracker;
import dev.casty.runtime.durable.inspection.ReservedFields;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.runtime.durable.json.JsonState;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.runtime.storage.journal.StateForms;
import dev.casty.spi.ActorType;
import dev.casty.spi.StateType;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes a {@link QueryableState} from stored entries, for journals that
 * {@linkplain OpenJournal#keepsQueryableStates store queryable state}. Use it to backfill actors that have not changed
 * since their class was annotated with {@code @Queryable}. Not thread-safe.
 *
 * @since 0.1.0
 */
public final class QueryableStates {
    private static final byte[] NOTHING = {};

    private final TypeIndex types = TypeIndex.load();
    private final Map<String, ActorType<?, ?>> byName = types.all();
    private final StateForms forms = new StateForms();

    /** Creates an instance that knows all of the application's actor classes. */
    public QueryableStates() {}

    /** Returns whether any of the application's actor classes has {@code @Queryable} state. */
    public boolean areWanted() {
        return queryableTypes().findAny().isPresent();
    }

    /** Returns whether any of the classes with {@code @Queryable} state is {@code @Keyed}. */
    public boolean haveKeys() {
        return queryableTypes().anyMatch(each -> each.key() != null);
    }

    private Stream<ActorType<?, ?>> queryableTypes() {
        return byName.values().stream()
                .filter(each -> each.state() != null && each.state().queryable() != null);
    }

    /**
     * Returns the parts of a {@code @Keyed} actor's key as unescaped text, or null for any other actor.
     *
     * @param key the actor's key in the journal
     */
    public @Nullable List<String> keyParts(String key, QueryableState state) {
        var type = byName.get(state.type());
        var keyType = type == null ? null : type.key();
        return keyType == null ? null : keyType.parts(key.substring(key.indexOf('/') + 1));
    }

    /**
     * Returns the queryable state of a key, as {@link Receipt#queryableState} would have provided it with the last
     * change. Returns null if the key has no state, is deleted, or belongs to a class without {@code @Queryable} state.
     *
     * @throws CodecException if the actor's class is not part of this application, or the entries can't be decoded
     */
    public @Nullable QueryableState of(String key, Stored stored) {
        var entries = forms.unwrap(key, stored.entries());
        if (ReservedFields.isTombstone(entries)) {
            return null;
        }
        var state = StoredState.of(entries);
        var type = state.type().isEmpty() ? null : types.require(state.type()).state();
        if (type == null || type.queryable() == null) {
            return null;
        } else if (state.version() == type.version()) {
            return JsonState.of(type, field -> value(state, type.key(field).name()), state.behaviors());
        } else if (state.version() > type.version()) {
            throw new CodecException("the state of " + key + " has a later version than its class");
        }
        var migrated = migrate(type, entries);
        return JsonState.of(type, field -> migrated.getOrDefault(type.key(field).name(), NOTHING), state.behaviors());
    }

    private static Map<String, byte[]> migrate(StateType<?> type, List<Entry> entries) {
        var state = new StateTracker<>(type, Surroundings.NONE);
        try {
            entries.forEach(each -> state.load(each.payload()));
            return state.migratedFields();
        } catch (StateException e) {
            throw new CodecException(String.valueOf(e.getMessage()), e);
        }
    }

    private static byte[] value(StoredState state, String field) {
        return state.fields().contains(field) ? state.value(field) : NOTHING;
    }
}
