package dev.casty.runtime.durable.effects.outbox;

import dev.casty.inspect.EffectReport;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.repair.ActorRepair;
import dev.casty.runtime.durable.effects.repair.EffectIds;
import dev.casty.runtime.durable.effects.repair.EffectListing;
import dev.casty.runtime.durable.effects.repair.PartRepairs;
import dev.casty.runtime.durable.parts.OutboxEntry;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Lists and repairs the effects of a running actor, without ending its activation. Confined to the actor's thread. */
public final class RunningRepairs implements PartRepairs.Listener {
    private final Activation activation;
    private final Supplier<OutboxSender> sender;
    private final Instant firstListed;

    public RunningRepairs(Activation activation, Supplier<OutboxSender> sender) {
        this.activation = activation;
        this.sender = sender;
        firstListed = activation.system.clock().instant();
    }

    public List<EffectReport> list(EffectListing listing) {
        return listing.ofRunning(activation.type(), activation.parts, activation.failures.listed(), firstListed);
    }

    /** Applies a repair, and reports its outcome when that is durable. */
    public void apply(ActorRepair repair, Consumer<ActorRepair.Outcome> done) {
        if (activation.parts.hasOutbox() || activation.parts.hasCalls()) {
            sender.get().resume(); // the channels must be recovered from the outbox before it changes
        }
        var outcome = new PartRepairs(activation.parts, this, activation.system.events(), activation.wallMillis())
                .apply(repair);
        activation.write(DeferredEffect.of(
                () -> done.accept(outcome),
                (reason, cause) ->
                        done.accept(ActorRepair.Outcome.unfinished(reason + ": " + Descriptions.describe(cause)))));
        activation.host.wake();
    }

    @Override
    public boolean isBusy(OutboxEntry entry) {
        var destination = sender.get().reopen(entry.sequence());
        var delivery = destination == null ? null : destination.channel.find(entry);
        return destination != null
                && delivery != null
                && (!delivery.isCommitted
                        || delivery.isHandled
                        || sender.get().replies.isQueued(destination));
    }

    @Override
    public boolean retry(String id) {
        boolean isFailing = false;
        for (var key : EffectIds.failureKeys(id)) {
            isFailing |= activation.failures.endBackoff(key);
        }
        var entry = isFailing && !EffectIds.isReminder(id) && activation.parts.hasOutbox()
                ? activation.parts.outbox().findPending(EffectIds.base(id))
                : null;
        var destination = entry == null ? null : sender.get().reopen(entry.sequence());
        if (destination != null) {
            destination.retrySoon();
        }
        return isFailing;
    }

    @Override
    public void resent(OutboxEntry entry) {
        var destination = sender.get().reopen(entry.sequence());
        if (destination != null) {
            var delivery = new PendingDelivery(entry);
            destination.channel.add(delivery);
            activation.afterWrite(() -> {
                delivery.isCommitted = true;
                sender.get().sendNext(destination);
            });
        }
    }

    @Override
    public void dropped(OutboxEntry entry) {
        var destination = sender.get().reopen(entry.sequence());
        var delivery = destination == null ? null : destination.channel.find(entry);
        if (destination == null || delivery == null) {
            return;
        }
        delivery.isHandled = true; // so that the failure of an attempt in flight is ignored
        if (delivery == destination.channel.head()) {
            sender.get().dropHead(destination, delivery);
        } else {
            // The receiver rejects the next delivery as early, until that is the head and names no predecessor.
            destination.channel.remove(delivery);
        }
    }

    @Override
    public void callChanged(String id) {
        sender.get().calls().repaired(id);
    }

    @Override
    public void forget(String id) {
        EffectIds.failureKeys(id).forEach(activation.failures::clear);
    }
}
