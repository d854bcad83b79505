package dev.casty.runtime.durable.effects.repair;

import dev.casty.runtime.durable.parts.StateParts;

/** Keeps the retries of an actor that is not in memory in step with the repairs of its state. */
public record StoredRetryRepairs(StateParts parts) implements PartRepairs.Listener {
    @Override
    public boolean retry(String id) {
        var keys = EffectIds.failureKeys(id);
        if (parts.hasOutbox()) {
            parts.outbox()
                    .storeRetries(parts.retries().stream()
                            .map(each -> keys.contains(each.key()) ? each.withoutBackoff() : each)
                            .toList());
        }
        return true;
    }

    @Override
    public void forget(String id) {
        var keys = EffectIds.failureKeys(id);
        if (parts.hasOutbox()) {
            parts.outbox()
                    .storeRetries(parts.retries().stream()
                            .filter(each -> !keys.contains(each.key()))
                            .toList());
        }
    }
}
