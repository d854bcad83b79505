package dev.casty.runtime.durable.effects.outbox;

import dev.casty.MailboxFullException;
import dev.casty.NoReplyException;
import dev.casty.codec.CodecException;
import dev.casty.runtime.actor.delivery.DeliveryBacklog;
import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.failure.AttemptOutcome;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.Bookkeeping;
import dev.casty.runtime.durable.effects.context.StashedEffects;
import dev.casty.runtime.durable.parts.DeliverySequence;
import dev.casty.runtime.durable.parts.Outbox;
import dev.casty.runtime.durable.parts.SagaNotes;
import dev.casty.runtime.durable.parts.StoredMessage;
import dev.casty.spi.GeneratedRef;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Sends the deliveries in a durable actor's outbox until each is confirmed or dead-lettered. Confined to the actor's
 * thread.
 *
 * <p>A confirmation from a durable receiver is written lazily, since a repeated delivery is harmless there. Two
 * outcomes are committed before the channel continues. One is a dead letter, which the receiver's mark would otherwise
 * confirm after a crash. The other is a non-durable receiver's confirmation, because that receiver would otherwise see
 * an old delivery again after a newer one.
 */
public final class OutboxSender implements Bookkeeping.Sender {
    private static final long MAX_DECODED_BYTES = 1 << 20;

    final Activation activation;
    final StashedEffects stashed;
    final SenderTerms terms;
    final DeliveryReplies replies;
    final DeliveryRetries retries;
    final MailboxThrottle throttle;

    private final Outbox outbox;
    private final Destinations destinations;
    private final SequenceCloser closer;
    private final SequenceSweeper sweeper;
    private final ClosingDeferral deferral;
    private final Runnable endActivation;

    private @Nullable BacklogLedger backlog;

    private @Nullable DeliveryParking parking;
    private @Nullable CallSender calls;
    /** The destinations with deliveries of an earlier activation, until background work may start. */
    private List<Destination> recovered;

    /** {@code endActivation} is called when an outcome arrives after the journal has refused an entry. */
    public OutboxSender(Activation activation, StashedEffects stashed, Runnable endActivation) {
        this.activation = activation;
        this.stashed = stashed;
        this.endActivation = endActivation;
        outbox = activation.parts.outbox();
        destinations = new Destinations(activation);
        terms = new SenderTerms(activation);
        retries = new DeliveryRetries(activation, this);
        replies = new DeliveryReplies(activation, this);
        closer = new SequenceCloser(activation);
        throttle = new MailboxThrottle(activation, replies::areQueued);
        sweeper = new SequenceSweeper(activation, destinations, closer, retries);
        deferral = new ClosingDeferral(activation, this::closeDeferredSoon);
        recovered = OutboxRecovery.run(activation, destinations);
        activation.bookkeeping.setSender(this);
    }

    public int pending() {
        return outbox.pending();
    }

    /** See {@link Destinations#heapBytes}. */
    public long heapBytes() {
        return destinations.heapBytes();
    }

    public DeliveryBacklog backlog() {
        if (backlog == null) {
            backlog = new BacklogLedger(activation, sweeper::closeNow);
        }
        return backlog;
    }

    /** Whether the actor may be passivated. */
    public boolean isIdle() {
        return (outbox.pending() == 0 || isParked()) && closer.isIdle() && hasIdleCalls();
    }

    public boolean hasIdleCalls() {
        return calls == null ? !activation.parts.hasOpenCalls() : calls.isIdle();
    }

    /** Resumes sending after the actor has started or restarted. */
    public void resume() {
        var waiting = recovered;
        if (!waiting.isEmpty() && activation.runsBackgroundWork()) {
            recovered = List.of();
            destinations.all().forEach(retries::checkUnanswered);
            sweeper.closeNow();
            activation.afterWrite(() -> waiting.forEach(retries::resume)); // a merge may not be durable yet
        }

        if (activation.parts.hasCalls()) {
            calls().resume();
        }
        throttle.update();
    }

    // ---- sending

    /** Adds a delivery to the running handler's change. It is a call unless the timeout is zero. */
    public void deliver(GeneratedRef to, Object message, DeliveryTerms.Kind kind, long timeoutMillis) {
        deliver(to, message, encode(to, message), kind, timeoutMillis);
    }

    /** Like {@link #deliver}, for an undo of work that may not have happened. The receiver reports it if it changes a durable actor. */
    public void deliverGuess(GeneratedRef to, Object message, DeliveryTerms.Kind kind, long timeoutMillis) {
        deliver(to, message, encode(to, message), kind, timeoutMillis, true);
    }

    /** Like {@link #deliver}, for a message to the actor itself that can be an {@link EarlyDelivery}. */
    public void deliverEarly(GeneratedRef self, Object message, DeliveryTerms.Kind kind) {
        var stored = encode(self, message);
        var destination = destinations.use(self);
        var delivery = add(destination, self, stored.withTerms(terms.ofDelivery(destination, message, kind)));
        delivery.content = activation.receivers.observe(destination.receiver, message);
        destination.channel.add(delivery);
        activation.hold(sendInTurn(destination, delivery));
        activation.runBetweenMessages(new EarlyDelivery(this, destination, delivery)::offer);
        throttle.update();
    }

    private StoredMessage encode(GeneratedRef to, Object message) {
        try {
            return activation.encode(message, to.actorType());
        } catch (CodecException e) {
            throw new IllegalArgumentException(
                    Descriptions.name(message) + " can't be delivered to " + to + ": " + e.getMessage(), e);
        }
    }

    /** Adds a delivery whose message is already encoded. */
    public void deliver(
            GeneratedRef to, Object message, StoredMessage stored, DeliveryTerms.Kind kind, long timeoutMillis) {
        deliver(to, message, stored, kind, timeoutMillis, false);
    }

    private void deliver(
            GeneratedRef to,
            Object message,
            StoredMessage stored,
            DeliveryTerms.Kind kind,
            long timeoutMillis,
            boolean isGuess) {
        var destination = destinations.use(to);
        throttle.requireRoom(destination);
        var promised = timeoutMillis == 0
                ? stored.withTerms(terms.ofDelivery(destination, message, kind))
                : stored.withTerms(terms.decide(destination, message, kind)).asCall();
        var delivery = add(destination, to, promised);
        if (isGuess) {
            new SagaNotes(activation.parts).markAsGuess(delivery.entry.id());
        }
        var content = activation.receivers.observe(destination.receiver, message);
        if (timeoutMillis > 0) {
            calls().add(delivery.entry, stored, content, timeoutMillis);
        }
        if (destination.channel.addIfNext(delivery)) {
            delivery.content = content;
            activation.hold(
                    newAttempt(destination, delivery, destination.lastUsedNanos).withContent(content));
        } else {
            // A long backlog is kept only in its encoded form, at the price of its trace context.
            delivery.content = outbox.pendingBytes() > MAX_DECODED_BYTES && delivery.places() > 1 ? null : content;
            destination.channel.add(delivery);
            activation.hold(sendInTurn(destination, delivery));
        }
        throttle.update();
    }

    private PendingDelivery add(Destination destination, GeneratedRef to, StoredMessage promised) {
        var delivery = new PendingDelivery(outbox.add(sequenceOf(destination, to), promised));
        interruptParking();
        destination.lastUsedNanos = activation.nanoTime();
        destination.uses++;
        closer.deliveryAdded(destination.lastUsedNanos);
        boolean isToLocalDurable = destination.channel.isPipelined() && destination.isInProcess(activation);
        deferral.deliveryAdded(delivery.entry, isToLocalDurable);
        delivery.entry.addedAt(activation.wallMillis());
        outbox.renewLease(delivery.entry.addedMillis());
        sweeper.schedule();
        return delivery;
    }

    private DeliverySequence sequenceOf(Destination destination, GeneratedRef to) {
        var sequence = destination.current;
        if (sequence == null || !sequence.isOpen()) {
            sequence = activation.openSequence(to, activation.receivers.storedSpecOf((ActorEndpoint) to.target()));
            destination.sequences.add(sequence);
            destination.current = sequence;
        }
        return sequence;
    }

    private DeferredEffect sendInTurn(Destination destination, PendingDelivery delivery) {
        return new DeferredEffect() {
            @Override
            public void release() {
                delivery.isCommitted = true;
                activation.run(() -> sendNext(destination));
            }

            @Override
            public void refuse(String reason, Throwable cause) {
                if (delivery.entry.isRolledBack()) {
                    destination.channel.rollBack(delivery);
                }
            }
        };
    }

    /** Sends as much as the channel allows. */
    void sendNext(Destination destination) {
        for (var next = destination.channel.next(); next != null; next = destination.channel.next()) {
            send(newAttempt(destination, next, activation.nanoTime()));
        }
    }

    private DeliveryAttempt newAttempt(Destination destination, PendingDelivery delivery, long nowNanos) {
        var attempt = new DeliveryAttempt(this, destination, delivery, nowNanos);
        delivery.hasLostAttempt |= delivery.lastAttempt != null;
        delivery.lastAttempt = attempt;
        destination.unconfirmedAttempts++;
        return attempt;
    }

    private void send(DeliveryAttempt attempt) {
        var destination = attempt.destination;
        var delivery = attempt.delivery;
        try {
            var content = contentOf(destination, delivery);
            var handover = activation.system.attemptsInFlight;
            var inherited = handover.isEmpty() ? null : handover.take(handoverKey(destination, delivery));
            if (inherited == null || isWithdrawn(delivery)) {
                attempt.withContent(content).send();
            } else {
                var _ = inherited.thenAccept(attempt::end);
            }
        } catch (RuntimeException e) { // from a codec, or from the constructor of the message
            var text = delivery.entry.message().nameFor(destination.type) + " can't be decoded: " + e.getMessage();
            attempt.end(
                    new AttemptOutcome.Failed(e instanceof CodecException ? e : new CodecException(text, e), false));
        }
    }

    private Object contentOf(Destination destination, PendingDelivery delivery) {
        if (delivery.content == null) {
            var stored = delivery.entry.message();
            var content = activation.receivers.observe(
                    destination.receiver, stored.decode(destination.type, activation.surroundings()));
            delivery.content = stored.isOfOtherVersion(destination.type)
                    ? ObservedMessage.converted(content, destination.receiver, activation.system.clock())
                    : content;
        }
        return delivery.content;
    }

    // ---- outcomes

    void attemptEnded(DeliveryAttempt attempt, AttemptOutcome outcome) {
        if (!activation.run(() -> takeOutcome(attempt, outcome))) {
            endActivation.run();
        }
    }

    private void takeOutcome(DeliveryAttempt attempt, AttemptOutcome outcome) {
        var destination = attempt.destination;
        var delivery = attempt.delivery;
        boolean isLatest = delivery.lastAttempt == attempt;
        if (isLatest) {
            delivery.lastAttempt = null;
        }
        if (outcome instanceof AttemptOutcome.Handled) {
            destination.unconfirmedAttempts--;
        } else {
            // The receiver will keep its mark for a time that only begins with the closing.
            activation.system.deferredSequences.remove(delivery.entry.sequence().id());
        }
        var result = delivery.entry.message().isCall() ? calls().attemptEnded(attempt, outcome) : outcome;
        var reply = result instanceof AttemptOutcome.Handled handled ? handled.reply() : null;
        if (delivery.reply != null) {
            return; // an earlier attempt has brought the reply
        } else if (reply != null
                && delivery == destination.channel.head()
                && replies.accepts(destination, reply)
                && terms.of(destination, delivery).kind() != DeliveryTerms.Kind.EVENT) {
            replies.received(destination, delivery, reply);
        } else {
            boolean isCurrentRound = destination.channel.attemptEnded(delivery, attempt.round);
            if (result instanceof AttemptOutcome.Handled || result.cause() instanceof NoReplyException) {
                delivery.isHandled = true;
            } else if (isCurrentRound
                    && result.cause() instanceof MailboxFullException
                    && attempt.isOfEarlierTenure()
                    && !delivery.isLimited) {
                destination.channel.resume();
            } else if (isLatest && !delivery.isHandled) {
                retries.failed(destination, delivery, result, isCurrentRound);
            }
            advance(destination);
        }
        throttle.update();
    }

    /** Records the outcomes at the head of a channel, and sends what follows. */
    void advance(Destination destination) {
        for (var head = destination.channel.head(); head != null; head = destination.channel.head()) {
            var failure = head.finalFailure;
            // A call has a result in any case, so it is never kept as a dead letter.
            if (head.isHandled || (failure != null && head.entry.message().isCall())) {
                if (!head.isHandled) {
                    calls().undeliverable(head.entry);
                }
                outbox.confirm(head.entry);
                removeHead(destination, head, !destination.channel.isPipelined());
            } else if (failure != null) {
                deadLetter(destination, head, failure);
            } else {
                break;
            }
        }
        sendNext(destination);
    }

    private void deadLetter(Destination destination, PendingDelivery head, String cause) {
        var reply = head.reply;
        var receiver = destination.receiver.path();
        if (destination.current == head.entry.sequence()) {
            // A backup with this dead letter then has the sequence's final number, so a resend gets an unused one.
            destination.current = null;
        }
        var noted = reply == null ? cause : "its reply could not be handled: " + cause;
        outbox.deadLetter(head.entry, activation.noteDeadLetter(noted, head.attempts));
        var reason = "its retry policy allows no further attempt, and "
                + (reply == null
                        ? activation.path + " keeps it"
                        : "the delivery to " + receiver + " that it answers is kept")
                + " as the dead letter " + head.entry.id() + ". Last cause: " + cause;
        var message = head.content == null ? head.entry.message().type() : ObservedMessage.unwrap(head.content);
        activation.write(
                reply == null
                        ? activation.deadLetter(receiver, message, reason)
                        : activation.deadLetter(activation.path, reply, reason));
        removeHead(destination, head, true);
        retries.retryNow(destination);
    }

    /** Removes a delivery that the outbox no longer has as pending. */
    void removeHead(Destination destination, PendingDelivery head, boolean mustCommit) {
        var channel = destination.channel;
        channel.removeHead();
        replies.forget(destination);
        activation.failures.clear(head.entry);
        throttle.progressed();
        if (channel.head() == null) {
            sweeper.retain(destination, head.entry.size());
        }
        var sequence = head.entry.sequence();
        boolean closes = sequence != destination.current && sequence.isDone();
        if (closes || (mustCommit && channel.head() != null)) {
            channel.awaitCommit();
            activation.afterWrite(() -> {
                if (closes && destination.sequences.remove(sequence)) {
                    // First, so that it fences off a previous activation.
                    closer.prepare(sequence, destination, true).run();
                }
                channel.committed();
                sendNext(destination);
            });
        } else if (channel.head() == null && sequence.isDone() && destination.unconfirmedAttempts == 0) {
            sweeper.drained(destination, sequence);
        }
        if ((mustCommit || head.hasLostAttempt)
                && activation.persistence.recovery().guard() != null) {
            activation.write(); // another instance may continue from the journal at any time
        }
        activation.bookkeeping.writeLater();
    }

    /**
     * Makes the actor's deliveries to itself be attempted again as soon as the running handler has committed, if they
     * are backing off, parked or waiting for a permit.
     */
    public void retryOwnDeliveries() {
        var own = destinations.own();
        var head = own == null ? null : own.channel.head();
        if (own != null && head != null && head.isCommitted) {
            interruptParking();
            activation.failures.endBackoff(head.entry.id()); // the actor may be evicted before its commit
            activation.hold(DeferredEffect.of(() -> activation.runBetweenMessages(() -> retryIfHeldUp(own, head))));
        }
    }

    private void retryIfHeldUp(Destination destination, PendingDelivery head) {
        if (destination.channel.head() == head) {
            activation.failures.endBackoff(head.entry.id());
            if (head.lastAttempt != null) {
                head.entry.discardTicket(); // that attempt presents it
            }
            if (!recovered.contains(destination) && (destination.channel.isBackingOff() || head.isLimited)) {
                retries.retryNow(destination);
            }
        }
    }

    // ---- parking

    DeliveryParking parking() {
        if (parking == null) {
            parking = new DeliveryParking(activation, sweeper, destinations.all());
        }
        return parking;
    }

    private boolean isParked() {
        return parking != null && parking.isComplete();
    }

    /** See {@link DeliveryParking#parkRetries}. */
    public void parkRetries() {
        if (recovered.isEmpty()) {
            parking().parkRetries();
        }
    }

    /** Returns the number of failing deliveries whose next attempt needs no running actor. */
    public int parkedRetries() {
        return parking == null ? 0 : parking.retries();
    }

    void interruptParking() {
        if (parking != null) {
            parking.interrupt();
        }
    }

    // ---- calls

    public CallSender calls() {
        if (calls == null) {
            calls = new CallSender(activation, this::withdraw);
        }
        return calls;
    }

    boolean isWithdrawn(PendingDelivery delivery) {
        return delivery.entry.message().isCall() && calls().isWithdrawn(delivery.entry);
    }

    /** Sends the withdrawal of a call at once, if the call's attempt or backoff is holding up a channel. */
    private void withdraw(String id) {
        for (var destination : destinations.all()) {
            var head = destination.channel.head();
            if (head != null
                    && head.entry.message().isCall()
                    && head.entry.id().equals(id)
                    && (head.lastAttempt != null || destination.awaitsRetry())) {
                retries.retryNow(destination);
            }
        }
    }

    // ---- repairs

    /**
     * Returns the destination of a sequence, or null if this program can't resolve its receiver. A sequence that had
     * only dead letters is tracked again, so that it is closed when it is done.
     */
    @Nullable
    Destination reopen(DeliverySequence sequence) {
        interruptParking();
        var receiver = OutboxRecovery.receiverOf(sequence, activation);
        if (receiver == null) {
            return null;
        }
        var destination = destinations.of(receiver);
        if (!destination.sequences.contains(sequence)) {
            destination.sequences.add(sequence);
        }
        destination.unconfirmedAttempts++;
        sweeper.schedule();
        return destination;
    }

    /** Continues a channel whose head has been dropped from the outbox. */
    void dropHead(Destination destination, PendingDelivery head) {
        head.withdrawAttempt();
        removeHead(destination, head, true);
        if (!recovered.contains(destination)) {
            retries.retryNow(destination);
            advance(destination);
        }
    }

    // ---- housekeeping

    @Override
    public boolean tryToWait() {
        return deferral.tryToWait();
    }

    /** Closes the deferred sequences, and then runs a task on any thread. Returns false instead if there are none. */
    public boolean closeDeferred(Runnable then) {
        if (!deferral.end() || !recovered.isEmpty()) {
            return false;
        }
        sweeper.closeNow();
        closer.whenIdle(then);
        return true;
    }

    /** Closes the deferred sequences between two messages. Thread-safe. */
    public void closeDeferredSoon() {
        activation.runBetweenMessages(() -> closeDeferred(() -> {}));
    }

    @Override
    public void becameQuiet() {
        if (deferral.end()) {
            closer.hurry(); // their receivers may be waiting too
        }
        closer.forgetLast();
        if (recovered.isEmpty() && sweeper.canClose()) {
            sweeper.closeLazily();
        }
    }

    /** See {@link dev.casty.runtime.durable.effects.ActorEffects#closesChannelsFirst}. */
    public boolean closeBeforePassivation() {
        if (!recovered.isEmpty() || (closer.isEmpty() && !sweeper.canClose())) {
            return false;
        }
        closer.passivateWhenDone();
        sweeper.closeNow();
        return true;
    }

    /** Stops sending. An attempt in flight is handed to the next activation, unless that is on another node. */
    public void close(boolean isMoving) {
        deferral.end();
        closer.forgetLast();
        if (isMoving && parkedRetries() > 0) {
            interruptParking();
        }
        for (var destination : destinations.all()) {
            var head = destination.channel.head();
            if (head != null) {
                handOver(destination, head, isMoving);
                if (!isParked() && (destination.channel.hasUnsent() || destination.channel.isBackingOff())) {
                    outbox.wakeImmediately(head.entry.sequence());
                }
            }
        }
    }

    private void handOver(Destination destination, PendingDelivery head, boolean isMoving) {
        var attempts = activation.system.attemptsInFlight;
        var key = handoverKey(destination, head);
        if (isMoving) {
            head.withdrawAttempt();
        } else if (head.reply != null) {
            attempts.put(key, CompletableFuture.completedFuture(new AttemptOutcome.Handled(head.reply)));
        } else if (head.lastAttempt != null) {
            attempts.put(key, head.lastAttempt.handOver());
        }
    }

    /**
     * An outcome holds only in its journal generation, because the receiver's commit may be among those that were lost. A durable receiver also
     * rejects the attempts of an earlier tenure.
     */
    private String handoverKey(Destination destination, PendingDelivery delivery) {
        long generation = destination.channel.isPipelined() ? activation.generation() : activation.journalGeneration;
        return generation + "/" + delivery.entry.id();
    }
}
