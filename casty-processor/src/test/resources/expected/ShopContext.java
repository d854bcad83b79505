package du;

import dev.casty.ActorRef;
import dev.casty.Cancellable;
import dev.casty.MessageHasNoCodecException;
import dev.casty.Recipient;
import dev.casty.spi.ActorCell;
import dev.casty.spi.Generated;
import dev.casty.spi.GeneratedContext;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The context of {@link Shop}, which gives access to its ref, children, timers and behaviors.
 */
@Generated("dev.casty.processor")
final class ShopContext extends GeneratedContext<ShopRef> {
    ShopContext(ActorCell cell, ShopRef self) {
        super(cell, self);
    }

    public Cancellable schedule(Duration delay, Shop.Add message) {
        return scheduleMessage(delay, message);
    }

    public Cancellable tick(Duration interval, Shop.Add message) {
        return tickMessage(interval, message);
    }

    public void remind(String name, Duration delay, Shop.Add message) {
        remindOnce(name, delay, message);
    }

    public void remind(String name, Instant time, Shop.Add message) {
        remindOnce(name, time, message);
    }

    public void remindEvery(String name, Duration interval, Shop.Add message) {
        remindAgain(name, interval, message);
    }

    public void remindEvery(String name, Instant first, Duration interval, Shop.Add message) {
        remindAgain(name, first, interval, message);
    }

    public void receiveTimeout(Duration timeout, Shop.Add message) {
        receiveTimeoutMessage(timeout, message);
    }

    public void watch(ActorRef ref, Shop.Add message) {
        watchMessage(ref, message);
    }

    public void watchRecipient(Recipient<?> recipient, Shop.Add message) {
        watchRecipientMessage(recipient, message);
    }

    public Cancellable schedule(Duration delay, Shop.Clear message) {
        return scheduleMessage(delay, message);
    }

    public Cancellable tick(Duration interval, Shop.Clear message) {
        return tickMessage(interval, message);
    }

    public void remind(String name, Duration delay, Shop.Clear message) {
        remindOnce(name, delay, message);
    }

    public void remind(String name, Instant time, Shop.Clear message) {
        remindOnce(name, time, message);
    }

    public void remindEvery(String name, Duration interval, Shop.Clear message) {
        remindAgain(name, interval, message);
    }

    public void remindEvery(String name, Instant first, Duration interval, Shop.Clear message) {
        remindAgain(name, first, interval, message);
    }

    public void receiveTimeout(Duration timeout, Shop.Clear message) {
        receiveTimeoutMessage(timeout, message);
    }

    public void watch(ActorRef ref, Shop.Clear message) {
        watchMessage(ref, message);
    }

    public void watchRecipient(Recipient<?> recipient, Shop.Clear message) {
        watchRecipientMessage(recipient, message);
    }

    public Cancellable schedule(Duration delay, Shop.Print message) {
        return scheduleMessage(delay, message);
    }

    public Cancellable tick(Duration interval, Shop.Print message) {
        return tickMessage(interval, message);
    }

    public void remind(String name, Duration delay, Shop.Print message) throws
            MessageHasNoCodecException {
        throw new MessageHasNoCodecException("Print is not serializable, so it can't be a reminder's message: OutputStream has no encoding (Print -> Print.to -> OutputStream)");
    }

    public void remind(String name, Instant time, Shop.Print message) throws
            MessageHasNoCodecException {
        throw new MessageHasNoCodecException("Print is not serializable, so it can't be a reminder's message: OutputStream has no encoding (Print -> Print.to -> OutputStream)");
    }

    public void remindEvery(String name, Duration interval, Shop.Print message) throws
            MessageHasNoCodecException {
        throw new MessageHasNoCodecException("Print is not serializable, so it can't be a reminder's message: OutputStream has no encoding (Print -> Print.to -> OutputStream)");
    }

    public void remindEvery(String name, Instant first, Duration interval, Shop.Print message)
            throws MessageHasNoCodecException {
        throw new MessageHasNoCodecException("Print is not serializable, so it can't be a reminder's message: OutputStream has no encoding (Print -> Print.to -> OutputStream)");
    }

    public void receiveTimeout(Duration timeout, Shop.Print message) {
        receiveTimeoutMessage(timeout, message);
    }

    public void watch(ActorRef ref, Shop.Print message) {
        watchMessage(ref, message);
    }

    public void watchRecipient(Recipient<?> recipient, Shop.Print message) {
        watchRecipientMessage(recipient, message);
    }

    public Cancellable schedule(Duration delay, Shop.Ask<List<String>> message) {
        return scheduleMessage(delay, message);
    }

    public Cancellable tick(Duration interval, Shop.Ask<List<String>> message) {
        return tickMessage(interval, message);
    }

    public void remind(String name, Duration delay, Shop.Ask<List<String>> message) {
        remindOnce(name, delay, message);
    }

    public void remind(String name, Instant time, Shop.Ask<List<String>> message) {
        remindOnce(name, time, message);
    }

    public void remindEvery(String name, Duration interval, Shop.Ask<List<String>> message) {
        remindAgain(name, interval, message);
    }

    public void remindEvery(String name, Instant first, Duration interval,
            Shop.Ask<List<String>> message) {
        remindAgain(name, first, interval, message);
    }

    public void receiveTimeout(Duration timeout, Shop.Ask<List<String>> message) {
        receiveTimeoutMessage(timeout, message);
    }

    public void watch(ActorRef ref, Shop.Ask<List<String>> message) {
        watchMessage(ref, message);
    }

    public void watchRecipient(Recipient<?> recipient, Shop.Ask<List<String>> message) {
        watchRecipientMessage(recipient, message);
    }

    public void become(Shop.Closed behavior) {
        becomeBehavior(behavior, ShopDispatch.CLOSED);
    }

    public void replace(Shop.Closed behavior) {
        replaceBehavior(behavior, ShopDispatch.CLOSED);
    }
}
