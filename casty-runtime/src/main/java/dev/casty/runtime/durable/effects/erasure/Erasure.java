package dev.casty.runtime.durable.effects.erasure;

import dev.casty.runtime.durable.Rewrite;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.outbox.OutboxRecovery;
import dev.casty.runtime.durable.parts.DeadLetterNote;
import dev.casty.runtime.durable.parts.DeliverySequence;
import dev.casty.runtime.durable.parts.LogPosition;
import dev.casty.runtime.durable.parts.PendingErasure;
import dev.casty.runtime.durable.parts.StoredMessage;
import dev.casty.runtime.durable.raw.SensitiveComponents;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.runtime.storage.readmodel.StoredCopies;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Removes old values from the parts of an actor's state, from its logged events, its stored replies, its rows in former views and
 * the outbox's messages for it. Confined to the actor's thread.
 *
 * <p>The log is rewritten before the commit, because it may be too long for one transaction. If the commit then fails, the
 * erasure has not been acknowledged, and repeating it is harmless.
 */
public final class Erasure implements Rewrite {
    /** The outcome if the outbox has yet to deliver a message with sensitive values to the actor. */
    public static final String PENDING_IN_OUTBOX = "the outbox has a pending message with @Sensitive values for it."
            + " Repeat the erasure when that has been delivered or deleted";

    private static final int RECORDS_PER_PAGE = 500;

    private final Activation activation;
    private final Runnable eraseSaga;
    private final ErasedMessages messages;

    /** The position of the newest event before the erasing handler's own, which readers still get. */
    private @Nullable LogPosition lastOldEvent;

    private boolean hasFoundData;
    private final List<String> problems = new ArrayList<>();

    /** {@code eraseSaga} runs when the handler has returned, and may still change the fields. */
    public Erasure(Activation activation, Runnable eraseSaga) {
        this.activation = activation;
        this.eraseSaga = eraseSaga;
        messages = new ErasedMessages(activation.path, activation.surroundings());
    }

    @Override
    public void prepare() {
        eraseSaga.run();
        hasFoundData = activation.persistence.isStored();
        if (activation.parts.hasEvents()) {
            lastOldEvent = activation.parts.events().window().end();
            activation.parts.events().rewriteAdded(event -> messages.event(event, activation.type()));
        }
        var copies = activation.persistence.storedCopies();
        if (copies != null) {
            eraseCopies(copies);
        }
        var lookups = activation.persistence.lookups();
        if (lookups != null) {
            activation.persistence.awaitWrites();
            lookups.erase();
        }
    }

    /** Whether the actor had a state or a logged event. Known after {@link #prepare}. */
    public boolean hasFoundData() {
        return hasFoundData;
    }

    /** Returns the reasons why personal data may remain, apart from the actor's own effects. Known after {@link #apply}. */
    public List<String> problems() {
        return List.copyOf(problems);
    }

    private void eraseCopies(StoredCopies copies) {
        var state = activation.type().state();
        var view = state == null || activation.parts.isDeleted() ? null : state.view();
        copies.deleteRows(activation.host.storedPath(activation.path), view == null ? "" : view.name());
        var log = copies.log();
        if (log != null) {
            if (activation.type().events() != null) {
                activation.persistence.awaitWrites();
            }
            eraseLogged(log);
        }
        if (activation.type().key() != null && copies.hasOutbox()) {
            eraseInOutbox(copies);
        }
    }

    /** The table is read first, because its rows move to the relay. */
    private void eraseInOutbox(StoredCopies copies) {
        boolean isPending = copies.outboxSignatures(LogRecord.emitterOf(activation.path)).stream()
                .anyMatch(Signatures::hasSensitivePart);
        for (var outcome : activation.host.eraseInOutbox().join()) {
            if (!outcome.endsWith(PENDING_IN_OUTBOX)) {
                throw new IllegalStateException(activation.path + " can't erase the outbox's messages for it: "
                        + outcome + ". Repeat the erasure");
            }
            isPending = true;
        }
        if (isPending) {
            problems.add(PENDING_IN_OUTBOX);
        }
    }

    private void eraseLogged(LogStore log) {
        var type = activation.type();
        var emitter = LogRecord.emitterOf(activation.path);
        for (var page = log.history(emitter, 0, false, RECORDS_PER_PAGE);
                !page.isEmpty();
                page = log.history(emitter, page.getLast().id(), false, RECORDS_PER_PAGE)) {
            hasFoundData = true;
            var changed = new ArrayList<LogRecord>();
            for (var each : page) {
                var event = new StoredMessage(each.type(), each.signature(), each.payload());
                var erased = messages.event(event, each.emitterType().equals(type.stableName()) ? type : null);
                if (!Arrays.equals(erased.bytes(), event.bytes())) {
                    changed.add(each.withPayload(erased.signature(), erased.bytes()));
                }
            }
            if (!changed.isEmpty()) {
                log.rewrite(changed);
            }
        }
    }

    @Override
    public void apply() {
        var parts = activation.parts;
        if (parts.hasRequests()) {
            parts.requests().eraseReplies();
            parts.requestRows().erase();
        }
        if (lastOldEvent != null) {
            parts.events().dropUpTo(lastOldEvent);
        }
        eraseDeadLetters(_ -> true);
        activation.failures.eraseCauses();
        var pending = new PendingErasure(parts);
        pending.begin();
        // The spec has the constructor's arguments, and a tombstone is reactivated without it.
        if (pending.countPending() > 0
                && !parts.isDeleted()
                && activation.type().key() == null) {
            activation.storeSpec();
        }
        if (!parts.isDeleted()) {
            findKeptValues();
        }
        reportKept(pending.countDeadLetters());
    }

    /** Finds the values that stay stored for another release, and that no handler could clear. */
    private void findKeptValues() {
        var originals = activation.persistence.state().originalFields();
        if (!originals.isEmpty()) {
            problems.add("the fields " + originals + " keep original values that the @Revert method can't restore. If"
                    + " those are personal data, mark them @Sensitive in the migration's old record, and erase again");
        }
        var unknown = activation.persistence.state().unknownValues();
        if (!unknown.isEmpty()) {
            problems.add("it has kept values that this release doesn't know: " + String.join(", ", unknown)
                    + ". Discard them with @Dropped if they were removed, or deploy the release that has them,"
                    + " and erase again");
        }
    }

    private void reportKept(int deadLetters) {
        if (deadLetters > 0) {
            warn(
                    "The erasure of {} has kept {} dead letters without a @Sensitive component. They are"
                            + " removed once they have been resent or dropped",
                    deadLetters);
        }
        problems.forEach(each -> warn("The erasure of {} is incomplete: {}", each));
    }

    private void warn(String format, Object detail) {
        LoggerFactory.getLogger(Erasure.class).warn(format, activation.path, detail);
    }

    /** Removes what the effects that were pending at an erasure have left behind. */
    public static void finishEffects(Activation activation) {
        var pending = new PendingErasure(activation.parts);
        if (pending.isDue()) {
            new Erasure(activation, () -> {}).eraseDeadLetters(pending::includes);
            pending.advance();
            activation.turn.intents().snapshotAtEnd();
            activation.write();
        }
    }

    /**
     * Erases a relay's finished messages for one receiver with the next commit, and its pending ones once they are finished.
     *
     * @return whether a pending one has a sensitive value
     */
    public static boolean eraseRelayed(String receiverPath, Activation relay) {
        var erasure = new Erasure(relay, () -> {});
        var name = LogRecord.emitterOf(receiverPath);
        var pending = new ArrayList<StoredMessage>();
        for (var sequence : erasure.sequences()) {
            var receiver = OutboxRecovery.receiverOf(sequence, relay);
            if (receiver != null && LogRecord.emitterOf(receiver.path()).equals(name)) {
                erasure.eraseDeadLetters(sequence, _ -> true);
                sequence.rewriteLastConfirmed(each -> erasure.messages.deadLetter(each, receiver.actorType()));
                sequence.pending().forEach(each -> pending.add(each.message()));
                relay.turn.intents().snapshotAtEnd();
            }
        }
        pending.removeIf(each -> !SensitiveComponents.areIn(each.bytes(), each.signature()));
        if (!pending.isEmpty()) {
            new PendingErasure(relay.parts).add(pending);
        }
        return !pending.isEmpty();
    }

    private List<DeliverySequence> sequences() {
        return activation.parts.hasOutbox()
                ? List.copyOf(activation.parts.outbox().sequences())
                : List.of();
    }

    private void eraseDeadLetters(Predicate<StoredMessage> filter) {
        sequences().forEach(each -> eraseDeadLetters(each, filter));
    }

    private void eraseDeadLetters(DeliverySequence sequence, Predicate<StoredMessage> filter) {
        for (var dead : sequence.deadLetters()) {
            if (filter.test(dead.entry().message())) {
                var receiver = OutboxRecovery.receiverOf(sequence, activation);
                sequence.rewrite(
                        dead,
                        messages.deadLetter(dead.entry().message(), receiver == null ? null : receiver.actorType()),
                        DeadLetterNote.parse(dead.note()).erased().text());
            }
        }
    }
}
