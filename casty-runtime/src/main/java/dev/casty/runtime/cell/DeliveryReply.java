package dev.casty.runtime.cell;

import dev.casty.runtime.durable.Channel.Item;
import dev.casty.runtime.mailbox.Envelope;
import dev.casty.runtime.telemetry.ObservedMessage;

/** What came back for something that an actor has delivered: a message for it, with whose handling the delivery ends. */
final class DeliveryReply extends Envelope {
    private final Delivering delivering;
    private final Way way;
    private final Item item;
    private final Object content;

    /** Of a message, or of an {@link ObservedMessage} with one. */
    DeliveryReply(Delivering delivering, Way way, Item item, Object content) {
        this.delivering = delivering;
        this.way = way;
        this.item = item;
        this.content = content;
    }

    /** Whether that one has sent what it answers, and not the one of a former life of the actor. */
    boolean isFor(Delivering other) {
        return delivering == other;
    }

    Way way() {
        return way;
    }

    /** What was delivered. */
    Item item() {
        return item;
    }

    /** The message, with what those who listen have put around it. */
    Object content() {
        return content;
    }

    @Override
    public Object message() {
        return ObservedMessage.plain(content);
    }
}
