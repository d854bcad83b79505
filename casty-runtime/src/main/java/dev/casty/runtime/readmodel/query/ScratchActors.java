package dev.casty.runtime.readmodel.query;

import dev.casty.Provisions;
import dev.casty.StateException;
import dev.casty.codec.Surroundings;
import dev.casty.journal.Entry;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.fields.StateTracker;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.runtime.storage.journal.StateForms;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.runtime.storage.readmodel.RowFailure;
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
        var type = Objects.requireNonNull(key.type().state(), "state");
        boolean dependsOnState = true;
        try {
            var entries = forms.unwrap(journalKey, stored);
            var state = StoredState.of(entries);
            if (spec == null || !hasFields(key.type(), state)) {
                return null;
            }
            dependsOnState = false;
            var instance = spec.factory().create(provisions);
            dependsOnState = state.version() <= type.version();
            return rowOf(instance, type, journalKey, entries);
        } catch (Throwable e) { // from a codec, the constructor, a migration or the view method
            var message = "the view row of " + journalKey + " can't be computed: " + Descriptions.withRootCause(e);
            throw dependsOnState && !(e instanceof VirtualMachineError || e instanceof LinkageError)
                    ? new RowFailure(message, e)
                    : new StateException(message, e);
        }
    }

    private static boolean hasFields(ActorType<?, ?> type, StoredState state) {
        return !state.isTombstone()
                && state.type().equals(type.stableName())
                && (!state.fields().isEmpty()
                        || Objects.requireNonNull(type.state(), "state").size() == 0);
    }

    @SuppressWarnings("unchecked") // the instance and the state type belong to the same class
    private <A> @Nullable List<@Nullable Object> rowOf(
            Object instance, StateType<A> type, String path, List<Entry> entries) {
        var actor = (A) instance;
        var state = new StateTracker<>(type, surroundings.apply(path));
        entries.forEach(each -> state.load(each.payload()));
        state.restore(actor);
        return Objects.requireNonNull(type.view(), "view").values(actor);
    }
}
