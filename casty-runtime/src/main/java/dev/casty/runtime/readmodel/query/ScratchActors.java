package dev.casty.runtime.readmodel.query;

import dev.casty.Provisions;
import dev.casty.StateException;
import dev.casty.codec.Surroundings;
import dev.casty.journal.Entry;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.fields.InitialCollections;
import dev.casty.runtime.durable.fields.ScratchInitializers;
import dev.casty.runtime.durable.fields.StateTracker;
import dev.casty.runtime.durable.format.StateEncoder;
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

/**
 * Restores stored states into instances that never run, to compute their rows. Thread-safe.
 *
 * <p>If a row depends on a field that the state lacks and that each instance initializes differently, only the real actor can
 * decide the value. It is therefore activated, which stores the field.
 */
final class ScratchActors implements ViewStore.RowSource {
    private final Provisions provisions;
    private final Function<String, Surroundings> surroundings;
    private final Function<String, List<Entry>> activation;
    private final ScratchInitializers initializers;
    private final StateForms forms = new StateForms();

    /** A row's stored values, which are final unless they depend on an initial value that is not stored yet. */
    private record Row(@Nullable List<@Nullable Object> values, boolean isFinal) {}

    /**
     * Creates a row source.
     *
     * @param surroundings returns the means to decode the refs in the state with a path
     * @param activation activates the actor with a journal key, and returns its entries afterward
     */
    ScratchActors(
            Provisions provisions,
            Function<String, Surroundings> surroundings,
            Function<String, List<Entry>> activation,
            Platform platform) {
        this.provisions = provisions;
        this.surroundings = surroundings;
        this.activation = activation;
        initializers = new ScratchInitializers(() -> pause(platform));
    }

    private static void pause(Platform platform) {
        long end = platform.clock().nanoTime() + ScratchInitializers.INTERVAL.toNanos();
        for (long left = end - platform.clock().nanoTime();
                left > 0 && !Thread.currentThread().isInterrupted();
                left = end - platform.clock().nanoTime()) {
            platform.dispatcher().park(left);
        }
    }

    @Override
    public @Nullable List<@Nullable Object> rowOf(KeyType<?> key, String journalKey, List<Entry> stored) {
        var row = compute(key, journalKey, stored);
        if (!row.isFinal()) {
            row = compute(key, journalKey, activation.apply(journalKey));
        }
        if (!row.isFinal()) {
            var cause = new IllegalStateException(
                    "it depends on the initial value of a new field, and the actor could not be activated to store it");
            throw new RowFailure(describe(journalKey, cause), cause);
        }
        return row.values();
    }

    private Row compute(KeyType<?> key, String journalKey, List<Entry> stored) {
        var spec = key.parse(LogRecord.emitterOf(journalKey));
        var type = Objects.requireNonNull(key.type().state(), "state");
        boolean dependsOnState = true;
        try {
            var entries = forms.unwrap(journalKey, stored);
            var state = StoredState.of(entries);
            if (spec == null || !hasFields(key.type(), state)) {
                return new Row(null, true);
            }
            dependsOnState = false;
            InitialCollections.InstanceFactory<Object> factory =
                    () -> spec.factory().create(provisions);
            var instance = factory.create();
            dependsOnState = state.version() <= type.version();
            return compute(instance, factory, type, journalKey, entries);
        } catch (Throwable e) { // from a codec, the constructor, a migration or the view method
            throw dependsOnState && !(e instanceof VirtualMachineError || e instanceof LinkageError)
                    ? new RowFailure(describe(journalKey, e), e)
                    : new StateException(describe(journalKey, e), e);
        }
    }

    private static String describe(String journalKey, Throwable failure) {
        return "the view row of " + journalKey + " can't be computed: " + Descriptions.withRootCause(failure);
    }

    private static boolean hasFields(ActorType<?, ?> type, StoredState state) {
        return !state.isTombstone()
                && state.type().equals(type.stableName())
                && (!state.fields().isEmpty()
                        || Objects.requireNonNull(type.state(), "state").size() == 0);
    }

    @SuppressWarnings("unchecked") // the instances and the state type belong to the same class
    private <A> Row compute(
            Object instance,
            InitialCollections.InstanceFactory<Object> factory,
            StateType<A> type,
            String path,
            List<Entry> entries)
            throws Throwable {
        var actor = InitialCollections.forRecovery(type, (A) instance, () -> (A) factory.create());
        var refs = surroundings.apply(path);
        var state = new StateTracker<>(type, refs);
        entries.forEach(each -> state.load(each.payload()));
        state.restore(actor);
        var values = Objects.requireNonNull(type.view(), "view").values(actor);
        var unstored = state.unstoredFields();
        return new Row(
                values,
                unstored.isEmpty()
                        || !initializers.affectRow(
                                type, actor, unstored, () -> (A) factory.create(), new StateEncoder(refs)));
    }
}
