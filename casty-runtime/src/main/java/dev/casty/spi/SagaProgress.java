package dev.casty.spi;

import dev.casty.annotation.Sensitive;
import dev.casty.saga.SagaStatus;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The field in which a generated saga stores its position.
 *
 * @param calls the state of the current step's calls, or null if it is not waiting for any
 * @param early the encoded messages for later steps, by step
 * @since 0.1.0
 */
public record SagaProgress(SagaStatus status, @Nullable Calls calls, Map<String, Early> early, Origin origin) {
    /** The name of the field. */
    public static final String FIELD = "sagaProgress";

    /**
     * The results so far.
     *
     * @param hasEffect whether any call was not refused
     * @param failure the first reason why the step has failed, or an empty string
     */
    public record Calls(boolean hasEffect, String failure) {}

    /** A message in its stored form. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Early(
            String type, String signature, @Sensitive byte[] encodedMessage) {}

    /** The hashes of the start message and of its type, and its trace context. */
    public record Origin(int signature, long hash, Map<String, String> trace) {}

    /** Returns the status of a saga, which is running at no step until its start has been handled. */
    public static SagaStatus statusOf(@Nullable SagaProgress progress) {
        return progress == null
                ? new SagaStatus(SagaStatus.Phase.RUNNING, "", List.of(), "", Instant.EPOCH)
                : progress.status();
    }

    public SagaProgress with(SagaStatus next) {
        return new SagaProgress(next, calls, early, origin);
    }

    public SagaProgress withCalls(@Nullable Calls next) {
        return new SagaProgress(status, next, early, origin);
    }

    public SagaProgress withEarly(String step, @Nullable Early message) {
        var next = new TreeMap<>(early);
        next.compute(step, (_, previous) -> message);
        return new SagaProgress(status, calls, new LinkedHashMap<>(next), origin);
    }
}
