package dev.casty.spi;

import dev.casty.saga.StepId;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * One step of a saga. Generated code creates and configures it for a single message.
 *
 * @since 0.1.0
 */
public final class SagaStep {
    private final String name;
    private final Kind kind;
    private final Action action;
    private final @Nullable Object trigger;
    private @Nullable Action undo;
    private @Nullable Object undoTrigger;
    private Callable<Boolean> condition = () -> true;
    private Callable<?> timeout = () -> null;
    private boolean isOptional;
    private boolean isPointOfNoReturn;
    private boolean trustsRefusal;
    private boolean isRetired;
    private boolean hasRequest;
    private boolean hasUndeclaredRequest;
    private boolean hasService;
    private boolean hasAbstractService;
    private boolean isTransactional;
    private boolean reachesActors;
    private String replacement = "";

    /** The annotation of the step's method. */
    public enum Kind {
        STEP,
        AWAIT,
        SLEEP
    }

    /** Calls a method of the user's class. */
    @FunctionalInterface
    public interface Action {
        /** {@code message} is the awaited message, or the trigger. */
        void run(StepId id, Object message) throws Exception;
    }

    private SagaStep(String name, Kind kind, @Nullable Object trigger, Action action) {
        this.name = name;
        this.kind = kind;
        this.trigger = trigger;
        this.action = action;
    }

    public static SagaStep step(String name, Object trigger, Action action) {
        return new SagaStep(name, Kind.STEP, trigger, action);
    }

    public static SagaStep await(String name, Action action) {
        return new SagaStep(name, Kind.AWAIT, null, action);
    }

    /** Creates a step that only waits for its {@link #timeout}. */
    public static SagaStep sleep(String name) {
        return new SagaStep(name, Kind.SLEEP, null, (id, message) -> {});
    }

    public SagaStep undo(Object trigger, Action action) {
        undoTrigger = trigger;
        undo = action;
        return this;
    }

    public SagaStep when(Callable<Boolean> holds) {
        condition = holds;
        return this;
    }

    /** Sets the source of a {@code Duration} or an {@code Instant}. */
    public SagaStep timeout(Callable<?> time) {
        timeout = time;
        return this;
    }

    public SagaStep optional() {
        isOptional = true;
        return this;
    }

    public SagaStep pointOfNoReturn() {
        isPointOfNoReturn = true;
        return this;
    }

    public SagaStep trustRefusal() {
        trustsRefusal = true;
        return this;
    }

    public boolean trustsRefusal() {
        return trustsRefusal;
    }

    /** Takes the stable name of the replacement, or an empty string. */
    public SagaStep retired(String replacedBy) {
        isRetired = true;
        replacement = replacedBy;
        return this;
    }

    /** Marks a step from whose parameters or fields actors can be reached. Any step may have an external effect too. */
    public SagaStep withActors() {
        reachesActors = true;
        return this;
    }

    public boolean reachesActors() {
        return reachesActors;
    }

    /** Marks a step of which the compiler has proved that it has no effect without its own commit. */
    public SagaStep transactional() {
        isTransactional = true;
        return this;
    }

    public boolean isTransactional() {
        return isTransactional;
    }

    /** Marks a step whose use of a service is a request with an effect, rather than a lookup. */
    public SagaStep requests() {
        hasRequest = true;
        return this;
    }

    public boolean hasRequest() {
        return hasRequest;
    }

    /** Marks a step whose source suggests a request that its signature doesn't declare. That only leads to a report. */
    public SagaStep withUndeclaredRequest() {
        hasUndeclaredRequest = true;
        return this;
    }

    public boolean hasUndeclaredRequest() {
        return hasUndeclaredRequest;
    }

    /** Marks a step with a service among its parameters, which may be only a lookup. */
    public SagaStep withService() {
        hasService = true;
        return this;
    }

    public boolean hasService() {
        return hasService;
    }

    /** Marks a step with a service whose type doesn't show whether it uses actors. */
    public SagaStep withAbstractService() {
        hasAbstractService = true;
        return this;
    }

    public boolean hasAbstractService() {
        return hasAbstractService;
    }

    public String name() {
        return name;
    }

    public Kind kind() {
        return kind;
    }

    public Action action() {
        return action;
    }

    /** Returns the message that the saga delivers to itself to run the step. */
    public @Nullable Object trigger() {
        return trigger;
    }

    public @Nullable Action undo() {
        return undo;
    }

    public @Nullable Object undoTrigger() {
        return undoTrigger;
    }

    public Callable<Boolean> condition() {
        return condition;
    }

    public Callable<?> timeout() {
        return timeout;
    }

    public boolean isOptional() {
        return isOptional;
    }

    public boolean isPointOfNoReturn() {
        return isPointOfNoReturn;
    }

    public boolean isRetired() {
        return isRetired;
    }

    public String replacement() {
        return replacement;
    }
}
