package dev.casty.runtime.durable.effects;

import dev.casty.codec.CodecException;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.EffectCounters.Count;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.ActivationTimer;
import dev.casty.runtime.durable.parts.EventLog;
import dev.casty.runtime.durable.parts.StoredMessage;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.runtime.storage.readmodel.StoredCopies;
import dev.casty.spi.EventType;
import dev.casty.stream.EventPosition;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Adds a durable actor's events to its {@link EventLog}. Confined to the actor's thread. */
public final class EventEmitter {
    private static final int MAX_EVENT_BYTES = 64 << 10;
    /** Longer than a reader's request may wait in the mailbox. */
    private static final long BACKLOG_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Activation activation;
    private final EventType type;
    private final EventLog log;
    private final @Nullable StoredCopies copies;
    private final ActivationTimer backlogTrim;

    EventEmitter(Activation activation) {
        this.activation = activation;
        type = Objects.requireNonNull(activation.type().events(), "events");
        log = activation.parts.events();
        copies = activation.persistence.storedCopies();
        backlogTrim = new ActivationTimer(activation, this::trimBacklog);
    }

    /** Adds an event to the running handler's change. */
    public void emit(Object event) {
        var stored = encode(event);
        log.add(stored, type.keep(), activation::newId);
        if (isLogged()) {
            log.addRecord(
                    new LogRecord(
                            0,
                            activation.type().stableName(),
                            LogRecord.emitterOf(activation.path),
                            log.position().text(),
                            activation.wallMillis(),
                            stored.type(),
                            stored.signature(),
                            stored.bytes()),
                    isLoggedForever() && hasRequestTable());
            activation.system.eventLogged();
        }
        activation.count(Count.EMITTED_EVENTS);
        if (activation.system.eventWatches().end(activation.path)) {
            log.backlog().keepAfter(log.window().end());
            backlogTrim.setWithin(BACKLOG_NANOS);
        }
    }

    private boolean isLogged() {
        return type.logRetention() != null
                || (copies != null && copies.isLogged(activation.type().stableName()));
    }

    /** Readers get the newest events however old they are, so a log with a retention can't serve them. */
    private boolean isLoggedForever() {
        var retention = type.logRetention();
        return retention != null && retention.toMillis() == Long.MAX_VALUE;
    }

    /** Whether the journal keeps an actor's request ids outside its state. Otherwise the state has its events too. */
    private boolean hasRequestTable() {
        return activation.persistence.lookups() != null;
    }

    private void trimBacklog() {
        if (log.backlog().trim()) {
            backlogTrim.setWithin(BACKLOG_NANOS);
        }
    }

    /** Returns the position of the newest event, including those of the running handler. */
    public EventPosition position() {
        return log.position().toPublic();
    }

    private StoredMessage encode(Object event) {
        var codecs = type.protocol().codecs();
        int number = type.protocol().messages().indexOf(event.getClass());
        if (number < 0) {
            throw cannotEmit(event, "its class is not one of " + type.protocol().messages());
        }
        var state = activation.persistence.state();
        byte[] bytes;
        try {
            bytes = state.encode(out -> codecs.message(number).write(out, event));
        } catch (CodecException e) {
            throw new IllegalArgumentException(
                    cannotEmit(event, String.valueOf(e.getMessage())).getMessage(), e);
        }
        if (bytes.length > MAX_EVENT_BYTES) {
            throw cannotEmit(
                    event, "an event must not exceed " + MAX_EVENT_BYTES + " bytes, but this one has " + bytes.length);
        }
        return StoredMessage.of(event, codecs, number, bytes);
    }

    private IllegalArgumentException cannotEmit(Object event, String reason) {
        return new IllegalArgumentException(
                activation.path + " can't emit " + Descriptions.name(event) + ": " + reason);
    }

    /**
     * Ends the stream after the deleting handler's events. Even an empty stream does, since a reader may yet connect.
     */
    void deleted() {
        log.end(activation.wallMillis(), activation::newId);
        activation.system.eventWatches().end(activation.path);
    }
}
