package dev.casty.runtime.cell;

import dev.casty.runtime.actor.event.LossLog;
import dev.casty.runtime.actor.origin.OriginMark;
import dev.casty.runtime.actor.subscription.ActorSubscription;
import dev.casty.runtime.actor.subscription.EventAttempts;
import dev.casty.runtime.actor.subscription.StuckEvents;
import dev.casty.runtime.actor.subscription.Subscriber;
import dev.casty.runtime.actor.timer.Timer;
import dev.casty.spi.ActorType;
import dev.casty.spi.GeneratedRef;
import dev.casty.stream.EventPosition;
import java.util.List;
import java.util.random.RandomGenerator;

/** Connects a {@link Cell} with its subscriptions. */
record CellSubscriber(Cell cell) implements Subscriber {
    /** Starts a subscription, and returns the timer that anchors it. */
    Timer subscribe(GeneratedRef emitter, EventPosition after, List<Class<?>> ignored) {
        var subscription = new ActorSubscription(this, emitter.path(), after, ignored);
        var cursor = cell.environment().eventCursor(emitter, after, subscription::wake);
        OriginMark.enable();
        UnfinishedWork.started(cell, LossLog.Source.SUBSCRIPTION, emitter);
        var anchor = cell.cold().ensureTimers().anchor(cell, new Timer.Anchor(emitter, subscription::close));
        subscription.start(cursor, anchor);
        return anchor;
    }

    @Override
    public ActorType<?, ?> type() {
        return cell.type();
    }

    @Override
    public void runBetweenMessages(Runnable task) {
        cell.runBetweenMessages(task);
    }

    @Override
    public boolean isRunning() {
        return cell.isRunning();
    }

    @Override
    public EventAttempts attempts() {
        return Supervisor.of(cell).eventAttempts();
    }

    @Override
    public StuckEvents stuckEvents() {
        return cell.environment().stuckEvents();
    }

    @Override
    public RandomGenerator random() {
        return cell.environment().random();
    }
}
