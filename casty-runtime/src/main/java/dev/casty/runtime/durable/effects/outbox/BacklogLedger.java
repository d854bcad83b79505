package dev.casty.runtime.durable.effects.outbox;

import dev.casty.codec.CodecException;
import dev.casty.runtime.actor.delivery.DeliveryBacklog;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.parts.DeliverySequence;
import dev.casty.runtime.durable.parts.OutboxEntry;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;

/**
 * Keeps the sums of a {@link DeliveryBacklog}. It weighs a sequence again only after a change, so a query costs nothing
 * for the receivers that are stuck. Confined to the actor's thread.
 */
final class BacklogLedger implements DeliveryBacklog {
    private static final Channel EMPTY = new Channel(0, 0, 0);

    private final Activation activation;
    private final Runnable closeIdle;
    private final SequencedSet<DeliverySequence> changed = new LinkedHashSet<>();
    private final Map<DeliverySequence, Share> shares = new HashMap<>();
    private final Map<String, Channel> channels = new HashMap<>();
    private final Map<String, Long> classes = new HashMap<>();
    private long weight;
    /** The weight of the sequences that have become idle since the last closing. Earlier ones await their receivers. */
    private long idleWeight;

    private long closings;

    private record Receiver(String name, String stableName) {}

    /** One sequence's part of the sums, and the number of closings when it was weighed. */
    private record Share(Receiver receiver, Channel channel, long weight, boolean isIdle, long closings) {}

    BacklogLedger(Activation activation, Runnable closeIdle) {
        this.activation = activation;
        this.closeIdle = closeIdle;
        changed.addAll(activation.parts.outbox().sequences());
        activation.parts.outbox().watch(changed::add);
    }

    @Override
    public Channel channel(String receiver) {
        update();
        return channels.getOrDefault(receiver, EMPTY);
    }

    @Override
    public long weightOfClass(String stableName) {
        update();
        return classes.getOrDefault(stableName, 0L);
    }

    @Override
    public long weight() {
        update();
        return weight;
    }

    @Override
    public void closeIdleAbove(long limit) {
        update();
        if (idleWeight > limit) {
            idleWeight = 0;
            closings++;
            activation.runBetweenMessages(closeIdle);
        }
    }

    private void update() {
        while (!changed.isEmpty()) {
            var sequence = changed.removeFirst();
            var before = shares.remove(sequence);
            if (before != null) {
                add(before, -1);
            }
            if (sequence.isOpen()) {
                var share = weigh(sequence, before == null ? receiverOf(sequence) : before.receiver());
                shares.put(sequence, share);
                add(share, 1);
            }
        }
    }

    private void add(Share share, int sign) {
        var sum = channels.getOrDefault(share.receiver().name(), EMPTY);
        var next = new Channel(
                sum.pendingWeight() + sign * share.channel().pendingWeight(),
                sum.deadWeight() + sign * share.channel().deadWeight(),
                sum.confirmed() + sign * share.channel().confirmed());
        channels.compute(share.receiver().name(), (name, old) -> next.equals(EMPTY) ? null : next);
        classes.merge(share.receiver().stableName(), sign * share.weight(), Long::sum);
        weight += sign * share.weight();
        idleWeight += share.isIdle() && share.closings() == closings ? sign * share.weight() : 0;
    }

    private Share weigh(DeliverySequence sequence, Receiver receiver) {
        long pending =
                sequence.pending().stream().mapToLong(BacklogLedger::weigh).sum();
        long dead = sequence.deadLetters().stream()
                .mapToLong(each -> weigh(each.entry()) + each.note().length())
                .sum();
        var last = sequence.lastConfirmed();
        var channel = new Channel(pending, dead, last == null || dead > 0 ? 0 : last.number());
        return new Share(
                receiver, channel, pending + dead + (last == null ? 0 : weigh(last)), sequence.isDone(), closings);
    }

    private static long weigh(OutboxEntry entry) {
        return (long) OVERHEAD
                + entry.message().bytes().length
                + entry.message().signature().length();
    }

    private Receiver receiverOf(DeliverySequence sequence) {
        try {
            var ref = CallPeer.refAt(sequence.receiver(), activation);
            return new Receiver(
                    ref.path().substring(ref.path().lastIndexOf('/') + 1),
                    ref.actorType().stableName());
        } catch (CodecException unknownClass) {
            return new Receiver("", ""); // counts only toward the total
        }
    }
}
