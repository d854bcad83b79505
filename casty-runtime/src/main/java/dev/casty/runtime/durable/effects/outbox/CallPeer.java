package dev.casty.runtime.durable.effects.outbox;

import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.delivery.CallSignal;
import dev.casty.runtime.actor.delivery.DeliveryPosition;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.failure.AttemptOutcome;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.spi.ActorType;
import dev.casty.spi.Addresses;
import dev.casty.spi.GeneratedRef;
import io.netty.buffer.Unpooled;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The other side of a call, to which an actor sends bookkeeping outside of its channels. Confined to the actor's
 * thread.
 */
public record CallPeer(Activation activation, ActorEndpoint endpoint, ActorType<?, ?> type) {

    /**
     * Decodes a stored address.
     *
     * @throws dev.casty.codec.CodecException if this program can't resolve it
     */
    public static CallPeer at(byte[] address, Activation activation) {
        var ref = refAt(address, activation);
        return new CallPeer(activation, (ActorEndpoint) ref.target(), ref.actorType());
    }

    /** Like {@link #at}, but returns the actor's ref. */
    public static GeneratedRef refAt(byte[] address, Activation activation) {
        var surroundings = activation.surroundings();
        var in = new Unpacker(Unpooled.wrappedBuffer(address), surroundings);
        return GeneratedRef.of(Addresses.of(surroundings).unpackAnyActor(in));
    }

    public void signal(CallSignal signal, Consumer<AttemptOutcome> callback) {
        send(signal, DeliveryPosition.closing(0, activation.generation()), null, callback);
    }

    /** Sends a message after reactivating its receiver. One that has deleted its state stays dormant. The callback runs in the actor's turn. */
    void send(Object content, DeliveryPosition position, @Nullable RequestTag tag, Consumer<AttemptOutcome> callback) {
        DeliveredMessage.Sender sender = (_, outcome) -> activation.runBetweenMessages(() -> callback.accept(outcome));
        var events = activation.system.events();
        Consumer<ActorEndpoint> transmit = found -> new DeliveredMessage(content, found, position, events, sender)
                .withTag(tag)
                .transmit();
        activation.receivers.locateForBookkeeping(endpoint, type, null, activation.betweenMessages(transmit));
    }
}
