package dev.casty.runtime.durable.effects.outbox;

import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.delivery.DeliveryTerms.Kind;
import dev.casty.runtime.actor.retry.RetryPolicy;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.EffectHost;
import dev.casty.spi.MessageCodecs;
import dev.casty.spi.RetrySettings;
import dev.casty.stream.Emitted;
import org.jspecify.annotations.Nullable;

/**
 * Decides the {@link DeliveryTerms} of a sender's deliveries. This is the only place where they are derived from
 * annotations: when a handler adds a delivery, or for one that is stored without terms. Confined to
 * the actor's thread.
 */
final class SenderTerms {
    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private final Activation activation;
    private final long channel;

    SenderTerms(Activation activation) {
        this.activation = activation;
        channel = hash(activation.host.storedPath(activation.path));
    }

    /** Returns the channel of the replies that a receiver returns, which is not that of its own deliveries. */
    static long channelOfReplies(Destination from, EffectHost host) {
        var path = from.receiver.path();
        return ~hash(from.type.durable() ? host.storedPath(path) : path);
    }

    /** Channels are stored, so the hash must never change. A collision only makes a delivery wait for another one. */
    private static long hash(String path) {
        long hash = FNV_OFFSET;
        for (int index = 0; index < path.length(); index++) {
            hash = (hash ^ path.charAt(index)) * FNV_PRIME;
        }
        return hash;
    }

    /** Decides the terms of a new delivery. Generated code passes events to followers as ordinary deliveries. */
    DeliveryTerms ofDelivery(Destination to, Object message, Kind requested) {
        boolean isEvent = requested == Kind.ORDINARY && activation.isEvent(to.type, message);
        return decide(to, message, isEvent ? Kind.EVENT : requested);
    }

    DeliveryTerms decide(Destination to, @Nullable Object message, Kind kind) {
        var retry = message == null ? RetrySettings.NONE : RetryPolicy.settingsOf(message, to.type);
        return new DeliveryTerms(kind, to.channel.isPipelined() ? defaultAttempts(to) : 0, retry, 0);
    }

    /** Returns the terms of a delivery in the outbox. */
    DeliveryTerms of(Destination to, PendingDelivery delivery) {
        var content = delivery.content;
        var stored = delivery.entry.message();
        var terms = stored.terms();
        if (terms != null) {
            return terms;
        }
        var message = content == null ? null : ObservedMessage.unwrap(content);
        boolean isEvent = !stored.isCall()
                && (message == null ? isEvent(to, stored.type()) : activation.isEvent(to.type, message));
        return decide(to, message, isEvent ? Kind.EVENT : Kind.ORDINARY);
    }

    /** Returns the terms to send with an attempt, or null for a receiver that can't store them. */
    @Nullable
    DeliveryTerms ofAttempt(Destination to, PendingDelivery delivery) {
        return to.channel.isPipelined() ? of(to, delivery).onChannel(channel) : null;
    }

    /** An undecodable message never reaches an external system, so its attempts are limited. */
    DeliveryTerms whenUndecodable(Destination to, DeliveryTerms terms) {
        return terms.defaultAttempts() > 0
                ? terms
                : new DeliveryTerms(terms.kind(), defaultAttempts(to), terms.retry(), terms.channel());
    }

    private int defaultAttempts(Destination to) {
        return RetryPolicy.defaultAttempts(
                activation.receivers.planOf(to.receiver, to.type).supervision(), to.type.standsFor());
    }

    private boolean isEvent(Destination to, String storedType) {
        var events = activation.type().events();
        return events != null
                && events.followers().contains(to.type.standsFor().actorClass())
                && (storedType.equals(Emitted.class.getName())
                        || MessageCodecs.numberOfStoredEvent(activation.type(), storedType) >= 0);
    }
}
