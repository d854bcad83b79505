package dev.casty.runtime.cell;

import dev.casty.ActorSystem;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.Target;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Where a ref leads with which a durable actor delivers: what is sent goes by way of the actor's state. */
final class DeliveryTarget implements Target {
    private final Cell sender;
    private final GeneratedRef receiver;

    DeliveryTarget(Cell sender, GeneratedRef receiver) {
        this.sender = sender;
        this.receiver = receiver;
    }

    @Override
    public void tell(Object message) {
        var effects = CellEffects.forDelivery(sender);
        if (!sender.isHolding()) {
            throw new IllegalStateException(sender.path() + " can deliver something in its handlers and hooks only");
        }
        effects.deliver(receiver, Objects.requireNonNull(message, "message"));
    }

    @Override
    public @Nullable Object ask(Object message, @Nullable Duration timeout) {
        throw noReply();
    }

    @Override
    public <T extends @Nullable Object> CompletableFuture<T> askAsync(Object message, @Nullable Duration timeout) {
        throw noReply();
    }

    private UnsupportedOperationException noReply() {
        return new UnsupportedOperationException("a delivery has no reply, since its sender may have restarted by then:"
                + " let " + receiver + " deliver a message back, or ask it without deliverTo");
    }

    @Override
    public String path() {
        return receiver.path();
    }

    @Override
    public ActorSystem system() {
        return receiver.target().system();
    }
}
