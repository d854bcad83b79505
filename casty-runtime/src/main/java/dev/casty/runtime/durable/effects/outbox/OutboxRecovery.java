package dev.casty.runtime.durable.effects.outbox;

import dev.casty.SystemEvent;
import dev.casty.codec.CodecException;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.FailureTracker;
import dev.casty.runtime.durable.parts.DeliverySequence;
import dev.casty.runtime.durable.parts.OutboxEntry;
import dev.casty.spi.GeneratedRef;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Rebuilds a sender's delivery channels from the outbox that an earlier activation has written. */
public final class OutboxRecovery {
    private OutboxRecovery() {}

    /** Adds a destination for each receiver, and returns them. Their channels wait to be resumed. */
    static List<Destination> run(Activation activation, Destinations destinations) {
        var resent = new ArrayList<Runnable>();
        for (var sequence : List.copyOf(activation.parts.outbox().sequences())) {
            var ref = receiverOf(sequence, activation);
            if (ref == null) {
                continue;
            }
            var destination = destinations.use(ref);
            destination.sequences.add(sequence);
            destination.unconfirmedAttempts++;
            destination.channel.backOff();
            // A resent dead letter also goes after the deliveries of later sequences.
            long lastOriginal = sequence.pending().stream()
                    .filter(each -> !each.isResent())
                    .mapToLong(OutboxEntry::number)
                    .max()
                    .orElse(0);
            for (var entry : sequence.pending()) {
                var delivery = new PendingDelivery(entry);
                delivery.isCommitted = true;
                delivery.hasLostAttempt = true;
                if (entry.number() > lastOriginal) {
                    resent.add(() -> destination.channel.add(delivery));
                } else {
                    destination.channel.add(delivery);
                }
            }
        }
        resent.forEach(Runnable::run);
        return List.copyOf(destinations.all());
    }

    /** Returns null if this program can't resolve the address, for example because the class was removed. */
    public static @Nullable GeneratedRef receiverOf(DeliverySequence sequence, Activation activation) {
        try {
            return CallPeer.refAt(sequence.receiver(), activation);
        } catch (CodecException e) {
            var first = sequence.pending().stream().findFirst().orElse(null);
            if (first != null && !activation.failures.isFailing(first.id())) {
                activation.failures.missed(FailureTracker.Subject.of(first, "an unknown actor", null), e);
                var event = new SystemEvent.HookFailed(activation.path, "resuming its deliveries", e);
                activation.system.events().publish(event, activation.type().actorClass());
            }
            if (sequence.isDone()) {
                activation.parts.outbox().close(sequence);
            }
            return null;
        }
    }
}
