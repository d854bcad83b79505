package dev.casty.runtime.durable.effects.saga;

import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.outbox.RunningRepairs;
import dev.casty.runtime.durable.parts.DeadLetterNote;
import dev.casty.runtime.durable.parts.DeliverySequence.DeadLetter;
import dev.casty.runtime.durable.parts.StoredMessage;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.SagaProgress;
import java.util.List;
import java.util.function.Supplier;

/**
 * Keeps the messages that a saga can't act on as dead letters, which an operator can list, resend and drop, and which
 * are erased like any others. All changes are part of the running handler's change.
 */
record SagaDeadLetters(Activation activation, Supplier<RunningRepairs> repairs) {
    /** Keeps a message for the saga itself, and returns the dead letter's id. */
    String keep(Object message, String cause) {
        return keep(activation.encode(message, activation.type()), message, cause);
    }

    void keep(SagaProgress.Early early, String cause) {
        var stored = new StoredMessage(early.type(), early.signature(), early.encodedMessage());
        Object content;
        try {
            content = stored.decode(activation.type(), activation.surroundings());
        } catch (RuntimeException undecodable) {
            content = stored.type();
        }
        keep(stored, content, cause);
    }

    private String keep(StoredMessage stored, Object content, String cause) {
        var terms = activation.ownTerms(DeliveryTerms.Kind.ORDINARY, content);
        var id = activation.keepDeadLetter(stored.withTerms(terms), cause, 0);
        report(activation.path, content, cause, id);
        return id;
    }

    /** Keeps a call or delivery with which an undo method would reverse something that never happened. Returns its id. */
    String keepUnsent(GeneratedRef to, Object message) {
        var cause = "it undoes a step whose own calls and deliveries had no effect. Drop it, unless it is meant to"
                + " reverse that step's external work";
        var outbox = activation.parts.outbox();
        var sequence = activation.openSequence(to, null);
        var stored = activation.encode(message, to.actorType());
        var id = outbox.addDeadLetter(sequence, stored, activation.noteDeadLetter(cause, 0));
        report(to.path(), message, cause, id);
        return id;
    }

    private void report(String receiver, Object content, String cause, String id) {
        activation.hold(activation.deadLetter(
                receiver, content, cause + ". " + activation.path + " keeps it as the dead letter " + id));
    }

    /** Returns the dead letters whose cause begins with a text, oldest first. */
    List<DeadLetter> find(String cause) {
        return activation.parts.hasOutbox()
                ? activation.parts.outbox().sequences().stream()
                        .flatMap(each -> each.deadLetters().stream())
                        .filter(each -> each.note().startsWith(cause))
                        .toList()
                : List.of();
    }

    /** Whether a dead letter is younger than the saga's retention. */
    boolean isRecent(DeadLetter dead) {
        var time = DeadLetterNote.parse(dead.note()).time();
        var oldest = activation.system.clock().instant().minus(activation.type().requestRetention());
        return time != null && time.isAfter(oldest);
    }

    /** Drops a dead letter that the saga has acted on. No rollback would restore it, so this waits for the commit. */
    void dropAfterCommit(DeadLetter dead) {
        activation.hold(DeferredEffect.of(() -> activation.runBetweenMessages(() -> {
            var entry = activation.parts.outbox().findDeadLetter(dead.entry().id());
            if (entry != null) {
                activation.parts.outbox().drop(entry);
                repairs.get().dropped(entry);
                activation.system.changedActors().add(activation.path);
                activation.write();
            }
        })));
    }
}
