package dev.casty.runtime.readmodel.query;

import dev.casty.ActorSpec;
import dev.casty.Provisions;
import dev.casty.StateException;
import dev.casty.codec.Surroundings;
import dev.casty.journal.Entry;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.fields.StateTracker;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.runtime.storage.journal.StateForms;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.runtime.storage.readmodel.ViewStore;
import dev.casty.spi.ActorType;
import dev.casty.spi.KeyType;
import dev.casty.spi.StateType;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Restores stored states into instances that never run, to compute their rows. Thread-safe. */
final class ScratchActors implements ViewStore.RowSource {
    private final Provisions provisions;
    private final Function<String, Surroundings> surroundings;
    private final StateForms forms = new StateForms();

    /** {@code surroundings} returns the means to decode the refs in the state with a path. */
    public ScratchActors(Provisions provisions, Function<String, Surroundings> surroundings) {
        this.provisions = provisions;
        this.surroundings = surroundings;
    }

    @Override
    public @Nullable List<@Nullable Object> rowOf(KeyType<?> key, String journalKey, List<Entry> stored) {
        var spec = key.parse(LogRecord.emitterOf(journalKey));
        try {
            var entries = forms.unwrap(journalKey, stored);
            return spec == null || !hasFields(key.type(), entries)
                    ? null
                    : rowOf(spec, Objects.requireNonNull(key.type().state(), "state"), journalKey, entries);
        } catch (Throwable e) { // from a codec, the constructor, a migration or the view method
            throw new StateException(
                    "the view row of " + journalKey + " can't be computed: " + Descriptions.withRootCause(e), e);
        }
    }

    private static boolean hasFields(ActorType<?, ?> type, List<Entry> entries) {
        var state = StoredState.of(entries);
        return !state.isTombstone()
                && state.type().equals(type.stableName())
                && (!state.fields().isEmpty()
                        || Objects.requireNonNull(type.state(), "state").size() == 0);
    }

    @SuppressWarnings("unchecked") // the spec and the state type belong to the same class
    private <A> @Nullable List<@Nullable Object> rowOf(
            ActorSpec<?> spec, StateType<A> type, String path, List<Entry> entries) throws Throwable {
        var instance = (A) spec.factory().create(provisions);
        var state = new StateTracker<>(type, surroundings.apply(path));
        entries.forEach(each -> state.load(each.payload()));
        state.restore(instance);
        return Objects.requireNonNull(type.view(), "view").values(instance);
    }
}
