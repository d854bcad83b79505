package dev.casty.runtime.cell;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.runtime.durable.Deliveries;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Ends channels in which all was handled, so that neither side has to remember them: first the sender's journal says that all was handled, then the receiver is told, then
 * the sender forgets the channel. For the actor's own thread.
 */
final class DeliveryEnds {
    /** So often a receiver is told in vain that nothing more will come: for three days. */
    private static final int MAX_ENDS = 10_000;
    /** One that has gone, or fails at it: for an hour. */
    private static final int MAX_ENDS_OF_GONE = 150;

    private final Cell cell;
    private final Deliveries deliveries;
    private final Ways ways;
    private final DeliverySender sender;
    private final DeliveryFailures failures;

    DeliveryEnds(Cell cell, Deliveries deliveries, Ways ways, DeliverySender sender, DeliveryFailures failures) {
        this.cell = cell;
        this.deliveries = deliveries;
        this.ways = ways;
        this.sender = sender;
        this.failures = failures;
    }

    /** Writes what was handled, and begins to end the channels in which that is all, if they are unused. */
    void look(Predicate<Way> isUnused) {
        if (deliveries.hasUnwritten()) {
            deliveries.writeSoon();
            cell.persistNow();
        }
        if (deliveries.hasUnwritten()) {
            return; // the actor has failed, or is not running
        }
        for (var way : ways.all()) {
            boolean isIdle = way.channel.isDone() && way.pausedUntil == null && way.onTheirWay == 0;
            var latest = way.channel.latest();
            if (isIdle && latest != null && isUnused.test(way)) {
                sender.sendEnd(way, latest);
            }
        }
    }

    /** The receiver knows that nothing more will come, or has to be told again. */
    void told(Way way, @Nullable Throwable failure) {
        boolean isGone = failure instanceof ActorStoppedException || failure instanceof ActorFailedException;
        if (failure != null && way.vain < (isGone ? MAX_ENDS_OF_GONE : MAX_ENDS)) {
            failures.tryLater(way, failure);
        } else {
            deliveries.end(way.channel);
            ways.remove(way);
        }
    }
}
