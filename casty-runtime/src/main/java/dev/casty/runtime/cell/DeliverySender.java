package dev.casty.runtime.cell;

import dev.casty.codec.CodecException;
import dev.casty.runtime.durable.Channel.Item;
import dev.casty.runtime.event.EventBus;
import dev.casty.runtime.host.Effect;
import dev.casty.runtime.telemetry.ObservedMessage;

/**
 * Sends what an actor has to deliver, as many messages at once as a receiver can put in order: one that is durable refuses what comes before its turn. For the
 * actor's own thread.
 */
final class DeliverySender {
    /** So many messages are on their way to a durable receiver at once. */
    private static final int MAX_ON_THEIR_WAY = 256;

    private final Cell cell;

    /** {@code cell} is told what comes of it. */
    DeliverySender(Cell cell) {
        this.cell = cell;
    }

    EventBus eventBus() {
        return cell.environment().eventBus();
    }

    /** It is known what has come of an attempt. Any thread. */
    void tell(DeliveryAttempt attempt) {
        cell.tellSystem(new SystemMessage.Delivered(attempt));
    }

    /** What sends a message of the handler that runs, when the change is safe that has caused it. */
    Effect first(Way way, Item item) {
        boolean isNext = way.ready.isEmpty() && way.sent == item.number() - 1 && mayBegin(way);
        return isNext
                ? attempt(way, item)
                : new Effect() {
                    @Override
                    public void release() {
                        way.safe = item.number();
                        way.ready.add(item);
                        sendNext(way);
                    }

                    @Override
                    public void refuse(String reason, Throwable cause) {
                        item.content(null);
                    }
                };
    }

    private static boolean mayBegin(Way way) {
        return way.pausedUntil == null && way.onTheirWay < (way.type.durable() ? MAX_ON_THEIR_WAY : 1);
    }

    /** Sends what may be sent now. */
    void sendNext(Way way) {
        while (mayBegin(way) && !way.ready.isEmpty()) {
            var item = way.ready.element();
            if (item.comesAgain() && item != way.channel.first()) {
                return; // its receiver doesn't see what has to come before
            }
            way.ready.remove();
            if (!item.isHandled()) {
                send(way, item);
            }
        }
    }

    /** Sends all anew that was not handled. */
    void beginAgain(Way way) {
        way.beginAgain();
        sendNext(way);
    }

    private void send(Way way, Item item) {
        try {
            attempt(way, item).begin();
        } catch (CodecException e) {
            DeliveryAttempt.fail(this, way, item, e);
        }
    }

    private DeliveryAttempt attempt(Way way, Item item) {
        way.onTheirWay++;
        way.sent = item.number();
        var element = item.content();
        if (element == null) {
            element = Asking.observe(cell.environment(), way.receiver, read(way, item));
            item.content(element);
        }
        long previous = item == way.channel.first() ? 0 : item.number() - 1;
        // Not the element itself: the last attempt may still have it.
        var content = ObservedMessage.after(element, way.receiver, ObservedMessage.plain(element));
        return new DeliveryAttempt(
                this, way, item, content, item.number(), item.comesAgain() ? -item.firstNumber() : previous);
    }

    /** Tells the receiver that nothing more will come, when all is safe that was written so far. That travels in the clothes of the last message, for other nodes know how to read it. */
    void sendEnd(Way way, Item latest) {
        way.isEnding = true;
        way.onTheirWay++;
        try {
            var element = latest.content();
            var content = element == null ? read(way, latest) : ObservedMessage.plain(element);
            cell.whenOwnIsSafe(new DeliveryAttempt(this, way, null, content, 0, 0));
        } catch (CodecException e) {
            DeliveryAttempt.fail(this, way, null, e);
        }
    }

    private Object read(Way way, Item item) {
        return DeliveredForm.read(item, way.type, cell.surroundings());
    }
}
