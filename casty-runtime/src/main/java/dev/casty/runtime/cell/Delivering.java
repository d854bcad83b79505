package dev.casty.runtime.cell;

import dev.casty.NoReplyException;
import dev.casty.SystemEvent;
import dev.casty.codec.CodecException;
import dev.casty.runtime.durable.Channel.Item;
import dev.casty.runtime.durable.Deliveries;
import dev.casty.runtime.durable.Persistence;
import dev.casty.runtime.host.Participant;
import dev.casty.runtime.telemetry.ObservedMessage;
import dev.casty.spi.GeneratedRef;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a durable actor delivers messages to others. Each is sent when the change is safe that has caused it, and again until its receiver has handled it: after a failure, a
 * pause that grows, or a restart of the process, when the journal has the actor woken.
 *
 * <p>Messages for one receiver are handled in their order. Several are on their way at once; if one fails, a durable receiver refuses those behind it. For the cell's own
 * thread.
 */
final class Delivering {
    /** After this time somebody looks after what was not handled, also in the next run of the program. */
    private static final long LOOK_MILLIS = 10_000;
    /** Odd, so that no two entries give the same, and far from small numbers. */
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private final Cell cell;
    private final Persistence persistence;
    private final Deliveries deliveries;
    private final Ways ways = new Ways();
    private final DeliverySender sender;
    private final DeliveryFailures failures;
    private final DeliveryEnds ends;
    private final Backpressure backpressure;

    /** How many messages that came back wait in front of the mailbox. The actor takes them though it is held up: they end deliveries. */
    private int replies;
    /** When it has {@linkplain #look looked} last, or was told to. */
    private long lookedMillis;

    Delivering(Cell cell, Persistence persistence, Deliveries deliveries) {
        this.cell = cell;
        this.persistence = persistence;
        this.deliveries = deliveries;
        sender = new DeliverySender(cell);
        failures = new DeliveryFailures(cell, deliveries, sender);
        ends = new DeliveryEnds(cell, deliveries, ways, sender, failures);
        backpressure = new Backpressure(cell);
        lookedMillis = cell.environment().clock().wallMillis();
    }

    /** How the topmost parent of an actor is made; null if only the program, or a larger system, knows that. */
    static byte @Nullable [] recipe(Cell actor, boolean isReceiver) {
        var top = TopmostParent.of(actor);
        boolean isMade = top.plan().durable() || isReceiver && top == actor;
        if (!isMade || top.hasWholePath() || !top.hasLastingPath()) {
            return null;
        }
        try {
            return TopmostParent.recipe(top, actor);
        } catch (CodecException e) {
            return null;
        }
    }

    /** Whether this is how the deliveries of the actor are known now: they may have been read anew. */
    boolean isOf(Persistence persistence, @Nullable Deliveries deliveries) {
        return this.persistence == persistence && this.deliveries == deliveries;
    }

    /** Whether the actor may leave memory. */
    boolean isIdle() {
        return deliveries.waiting() == 0 && ways.areQuiet();
    }

    int waiting() {
        return deliveries.waiting();
    }

    /** Whether the actor is to take no mail now. */
    boolean holdsUp() {
        return backpressure.holdsUp(deliveries.waiting()) && replies == 0;
    }

    // ---- in a handler

    void deliver(GeneratedRef to, Object message) {
        var form = DeliveredForm.of(message, to, persistence.state());
        var way = wayTo(to);
        var item = deliveries.add(way.channel, form.type(), form.signature(), form.bytes());
        long now = cell.environment().clock().wallMillis();
        way.usedMillis = now;
        deliveries.wakeAt(now + LOOK_MILLIS);
        if (isLongAgo(lookedMillis, now)) {
            // The journal never has an actor woken that puts that off with each message.
            lookedMillis = now;
            cell.remind();
        }
        item.content(Asking.observe(cell.environment(), way.receiver, message));
        cell.hold(sender.first(way, item));
    }

    /** Also if the clock was set back since. */
    private static boolean isLongAgo(long millis, long nowMillis) {
        return Math.abs(nowMillis - millis) >= LOOK_MILLIS;
    }

    private Way wayTo(GeneratedRef to) {
        var target = to.target();
        var known = ways.to(target);
        if (known != null && deliveries.has(known.channel) && !known.isEnding) {
            return known;
        }
        if (!(target instanceof Participant receiver)) {
            throw new IllegalArgumentException("nothing can be delivered to " + to);
        }
        var address = DeliveredForm.address(to, cell.surroundings());
        var recipe = target instanceof Cell other ? recipe(other, true) : null;
        // In a simulation each run of a seed has the same random numbers, and the journal may have those of the last
        // one.
        long id = cell.environment().random().nextLong() + persistence.lastChange() * SPREAD;
        return ways.add(deliveries.open(id, address, recipe), to, receiver);
    }

    // ---- what comes of it

    /** Looks at what has come of an attempt. */
    void settle(DeliveryAttempt attempt) {
        var way = attempt.way();
        if (!attempt.isOf(sender) || !deliveries.has(way.channel)) {
            return;
        } else if (!attempt.isOvertaken()) {
            conclude(attempt, way);
        } else if (way.pausedUntil == null) {
            sender.beginAgain(way);
        }
    }

    private void conclude(DeliveryAttempt attempt, Way way) {
        var item = attempt.item();
        var failure = attempt.failure();
        var reply = attempt.reply();
        boolean isCurrent = attempt.isCurrent();
        if (item != null && reply != null && isCurrent && cell.type().messages().indexOf(reply.getClass()) >= 0) {
            var content = ObservedMessage.after(item.content(), cell, reply);
            replies++;
            cell.bringBack(new DeliveryReply(this, way, item, content)); // it is on its way until that is handled
            return;
        }
        way.onTheirWay -= isCurrent ? 1 : 0;
        if (item == null) {
            if (isCurrent || failure == null) {
                ends.told(way, failure);
            }
        } else if (failure == null || failure instanceof NoReplyException) {
            handled(way, item);
        } else if (isCurrent) {
            failures.failed(way, item, failure, attempt.isLate());
        }
    }

    private void handled(Way way, Item item) {
        way.vain = 0;
        item.setHandled();
        for (var first = way.channel.first(); first != null && first.isHandled(); first = way.channel.first()) {
            way.failures = 0;
            deliveries.handled(way.channel);
        }
        backpressure.moved();
        sender.sendNext(way);
    }

    /** Handles the message that came back. That the delivery has ended is written with what the handler changes, and undone with it. */
    void handle(DeliveryReply reply) {
        if (!reply.isFor(this)) {
            return; // the state was read anew since, and the message is sent again
        }
        replies--;
        var way = reply.way();
        var item = reply.item();
        if (!deliveries.has(way.channel) || way.channel.first() != item) {
            return;
        }
        deliveries.handled(way.channel);
        if (cell.handles(reply.content())) {
            way.onTheirWay = Math.max(0, way.onTheirWay - 1);
            way.failures = 0;
            way.vain = 0;
            backpressure.moved();
            sender.sendNext(way);
        } else if (deliveries.has(way.channel)) {
            deliveries.putBack(way.channel, item);
            failures.pause(way);
        }
    }

    // ---- after a while, and after a restart

    /** Sends what was read from the journal. */
    void recover() {
        for (var channel : List.copyOf(deliveries.channels())) {
            try {
                var ref = DeliveredForm.receiver(channel, cell.surroundings());
                if (ref.target() instanceof Participant receiver) {
                    var way = ways.add(channel, ref, receiver);
                    if (channel.first() == null) {
                        // The state may be an older copy, and the numbers behind it may have been used.
                        ways.close(way);
                    }
                    way.safe = Long.MAX_VALUE;
                    sender.beginAgain(way);
                    way.safe = channel.last();
                }
            } catch (CodecException e) {
                cell.publish(new SystemEvent.HookFailed(cell.path(), "what it has yet to deliver", e));
            }
        }
    }

    /** Sends again what has failed, or what nothing was heard of; says in the journal what was handled, and to receivers that nothing more comes. */
    void look() {
        ways.all().forEach(failures::goOn);
        long now = cell.environment().clock().wallMillis();
        lookedMillis = now;
        deliveries.wakeAt(now + LOOK_MILLIS);
        backpressure.look();
        ends.look(way -> isLongAgo(way.usedMillis, now));
    }
}
