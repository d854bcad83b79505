package dev.casty.runtime.cell;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.runtime.durable.Deliveries;
import dev.casty.runtime.durable.Persistence;
import dev.casty.runtime.mailbox.Envelope;
import dev.casty.spi.GeneratedRef;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The layer of a cell for messages that a durable actor's state keeps until they are handled, also in the next run of the program: deliveries to others,
 * and reminders for the actor itself.
 */
abstract class DeliveringCell extends WatchingCell {
    DeliveringCell(Environment environment, @Nullable Cell parent, @Nullable String name, ActorSpec<?> spec) {
        super(environment, parent, name, spec);
    }

    // ---- to itself

    @Override
    public void remind(String name, Instant first, Duration interval, Object message) {
        checkAlive("remind");
        reminding("remind").set(name, first, interval, Objects.requireNonNull(message, "message"));
    }

    @Override
    public void remind(String name, Duration delay, Duration interval, Object message) {
        checkAlive("remind");
        reminding("remind").set(name, delay, interval, Objects.requireNonNull(message, "message"));
    }

    @Override
    public boolean cancelReminder(String name) {
        checkAlive("cancelReminder");
        Objects.requireNonNull(name, "name");
        return reminding("cancelReminder").cancel(name);
    }

    private Reminding reminding(String method) {
        var all = extras();
        var known = all.reminding;
        if (known == null) {
            known = new Reminding(self(), Reminding.persistence(self(), method));
            all.reminding = known;
        }
        return known;
    }

    @Override
    void lookForReminders() {
        var persistence = persistence();
        if (persistence != null && persistence.state().remindersIfAny() != null && persistence.wakesActors()) {
            reminding("reminders").look();
        }
    }

    /** Lets it look whether a reminder is due. Any thread. */
    void remind() {
        tellSystem(SystemMessage.Remind.INSTANCE);
    }

    // ---- to others

    @Override
    @SuppressWarnings("unchecked") // a type's ref is of its class
    public <C extends ActorRef> C deliverTo(C receiver) {
        checkAlive("deliverTo");
        Objects.requireNonNull(receiver, "receiver");
        var persistence = persistence();
        if (persistence == null || !plan().durable()) {
            throw new IllegalStateException(path()
                    + " is not durable, so nothing keeps what it has yet to deliver: annotate "
                    + type().name() + " with @Durable, or send the message without deliverTo if it may be lost");
        }
        var ref = GeneratedRef.of(receiver);
        return (C) ref.actorType().ref(new DeliveryTarget(self(), ref));
    }

    /** Notes a message of the handler that runs, to be sent until its receiver has handled it. */
    void deliver(GeneratedRef receiver, Object message) {
        checkAlive("a ref of deliverTo");
        var persistence = persistence();
        if (persistence == null || !persistence.effects().isHolding()) {
            throw new IllegalStateException(path() + " can deliver something in its handlers and hooks only");
        }
        var delivering =
                delivering(persistence, persistence.state().deliveries(() -> Delivering.recipe(self(), false)));
        delivering.deliver(receiver, Objects.requireNonNull(message, "message"));
        if (delivering.holdsUp()) {
            holdUp(true);
        }
    }

    private Delivering delivering(Persistence persistence, Deliveries deliveries) {
        var known = extras().delivering;
        if (known == null || !known.isOf(persistence, deliveries)) {
            known = new Delivering(self(), persistence, deliveries);
            extras().delivering = known;
            known.recover();
        }
        return known;
    }

    @Override
    void lookForDeliveries() {
        var persistence = persistence();
        var deliveries = persistence == null ? null : persistence.state().deliveriesIfAny();
        if (persistence != null && deliveries != null) {
            delivering(persistence, deliveries).look();
        }
    }

    @Override
    void beforeEnd() {
        var persistence = persistence();
        var deliveries = persistence == null ? null : persistence.state().deliveriesIfAny();
        if (deliveries != null) {
            deliveries.writeSoon();
        }
    }

    @Override
    void handleSystem(SystemMessage message) {
        switch (message) {
            case SystemMessage.Remind now -> {
                lookForReminders();
                var delivering = extras().delivering;
                if (delivering != null) {
                    delivering.look();
                    holdUp(delivering.holdsUp());
                }
            }
            case SystemMessage.Delivered now -> {
                var delivering = extras().delivering;
                if (delivering != null) {
                    delivering.settle(now.attempt());
                    holdUp(delivering.holdsUp());
                }
            }
            default -> super.handleSystem(message);
        }
    }

    @Override
    void deliver(Envelope envelope) {
        switch (envelope) {
            case ReminderMail mail -> reminding("reminders").handle(mail);
            case DeliveryReply reply -> {
                var delivering = extras().delivering;
                if (delivering != null) {
                    delivering.handle(reply);
                    holdUp(delivering.holdsUp());
                }
            }
            default -> super.deliver(envelope);
        }
    }

    @Override
    void reset() {
        super.reset();
        var all = extrasIfAny();
        if (all != null && all.reminding != null) {
            all.reminding.reset();
        }
    }
}
