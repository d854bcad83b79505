package dev.casty.runtime.durable.effects.repair;

import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.durable.parts.StoredRetry;
import java.util.function.Function;
import java.util.stream.Stream;

/** Keeps the retries of an actor that is not in memory in step with the repairs of its state. */
public record StoredRetryRepairs(StateParts parts) implements PartRepairs.Listener {
    @Override
    public boolean retry(String id) {
        replace(id, retry -> Stream.of(retry.withoutBackoff()));
        return true;
    }

    @Override
    public void forget(String id) {
        replace(id, retry -> Stream.empty());
    }

    private void replace(String id, Function<StoredRetry, Stream<StoredRetry>> replacement) {
        var keys = EffectIds.failureKeys(id);
        if (parts.hasOutbox()) {
            var retries = parts.retries().stream()
                    .flatMap(each -> keys.contains(each.key()) ? replacement.apply(each) : Stream.of(each))
                    .toList();
            parts.outbox().storeRetries(retries);
        }
    }
}
