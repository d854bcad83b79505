package dev.casty.runtime.durable.effects;

import dev.casty.codec.Packer;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.Rewrite;
import dev.casty.runtime.durable.effects.context.EffectContext;
import dev.casty.runtime.durable.effects.outbox.OutboxRecovery;
import dev.casty.runtime.durable.parts.DeadLetterNote;
import dev.casty.runtime.durable.parts.DeliverySequence;
import dev.casty.runtime.durable.parts.LogPosition;
import dev.casty.runtime.durable.parts.PendingErasure;
import dev.casty.runtime.durable.parts.StoredMessage;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.spi.MessageCodecs;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Removes old values from the parts of an actor's state and from its logged events. Confined to the actor's thread.
 *
 * <p>The log is rewritten before the commit, because it may be too long for one transaction. If the commit then fails, the
 * erasure has not been acknowledged, and repeating it is harmless.
 */
final class Erasure implements Rewrite {
    private static final int RECORDS_PER_PAGE = 500;
    /** A MessagePack nil, which no codec of a message accepts. */
    private static final byte[] NOTHING = {(byte) 0xc0};

    private final EffectContext activation;

    /** The position of the newest event before the erasing handler's own, which readers still get. */
    private @Nullable LogPosition lastOldEvent;

    Erasure(EffectContext activation) {
        this.activation = activation;
    }

    @Override
    public void prepare() {
        if (activation.parts.hasEvents()) {
            lastOldEvent = activation.parts.events().window().end();
            activation.parts.events().rewriteAdded(this::erasedEvent);
        }
        var log = activation.host.logStore();
        if (log != null) {
            activation.host.persistence().awaitWrites();
            eraseLogged(log);
        }
    }

    private void eraseLogged(LogStore log) {
        var emitter = LogRecord.emitterOf(activation.path);
        for (var page = log.history(emitter, 0, false, RECORDS_PER_PAGE);
                !page.isEmpty();
                page = log.history(emitter, page.getLast().id(), false, RECORDS_PER_PAGE)) {
            var changed = new ArrayList<LogRecord>();
            for (var each : page) {
                var event = new StoredMessage(each.type(), each.signature(), each.payload());
                var erased = each.emitterType().equals(activation.type().stableName()) ? erasedEvent(event) : event;
                if (!Arrays.equals(erased.bytes(), event.bytes())) {
                    changed.add(each.withPayload(erased.signature(), erased.bytes()));
                }
            }
            if (!changed.isEmpty()) {
                log.rewrite(changed);
            }
        }
    }

    /** Encoding the event again also removes the components that its class no longer has. */
    private StoredMessage erasedEvent(StoredMessage event) {
        var type = activation.type();
        var surroundings = activation.host.surroundings();
        try {
            var decoded = event.decodeEvent(type, surroundings);
            var codecs =
                    Objects.requireNonNull(type.events(), "events").protocol().codecs();
            int number = MessageCodecs.numberOfStoredEvent(type, event.type());
            var erased = new StoredMessage(
                    event.type(),
                    codecs.signature(number),
                    activation
                            .host
                            .persistence()
                            .state()
                            .encode(out -> codecs.message(number).write(out.erasing(), decoded)));
            erased.decodeEvent(type, surroundings);
            return erased;
        } catch (RuntimeException e) { // from a codec, or from the event's constructor
            throw new IllegalStateException(
                    activation.path + " can't erase its event " + event.simpleName() + ": " + Descriptions.describe(e)
                            + ". The class must still emit that event, and its @Sensitive components must accept null",
                    e);
        }
    }

    @Override
    public void apply() {
        var parts = activation.parts;
        if (parts.hasRequests()) {
            parts.requests().eraseReplies();
        }
        if (lastOldEvent != null) {
            parts.events().dropUpTo(lastOldEvent);
        }
        eraseDeadLetters(any -> true);
        var pending = new PendingErasure(parts);
        pending.begin();
        if (parts.hasRequests() && activation.type().key() == null) {
            activation.storeSpec();
        }
    }

    /** Removes what the effects that were pending at an erasure have left behind. */
    void finishEffects() {
        var pending = new PendingErasure(activation.parts);
        if (pending.isDue()) {
            eraseDeadLetters(pending::includes);
            pending.advance();
            activation.host.persistence().snapshotAtEnd();
            activation.commit();
        }
    }

    private void eraseDeadLetters(Predicate<StoredMessage> filter) {
        for (var sequence :
                activation.parts.hasOutbox() ? activation.parts.outbox().sequences() : List.<DeliverySequence>of()) {
            for (var dead : sequence.deadLetters()) {
                if (filter.test(dead.entry().message())) {
                    var note = DeadLetterNote.parse(dead.note());
                    sequence.rewrite(
                            dead,
                            erasedMessage(dead.entry().message(), sequence),
                            new DeadLetterNote("erased", note.attempts(), note.time()).text());
                }
            }
        }
    }

    /** A message whose author has marked nothing as sensitive may have personal data anywhere. */
    private StoredMessage erasedMessage(StoredMessage message, DeliverySequence sequence) {
        var receiver = OutboxRecovery.receiverOf(sequence, activation);
        try {
            if (receiver != null && message.bytes().length > 1) {
                var type = receiver.actorType();
                var decoded = message.decode(type, activation.host.surroundings());
                int number = type.messages().indexOf(decoded.getClass());
                var out = new Packer(Unpooled.buffer(), activation.host.surroundings()).erasing();
                type.codecs().message(number).write(out, decoded);
                if (out.hasErased()) {
                    return new StoredMessage(
                            message.type(),
                            type.codecs().signature(number),
                            ByteBufUtil.getBytes(out.buffer()),
                            message.terms());
                }
            }
        } catch (RuntimeException undecodable) {
            // Nothing is known about its content.
        }
        return message.bytes().length <= 1
                ? message
                : new StoredMessage(message.type(), message.signature(), NOTHING, message.terms());
    }
}
