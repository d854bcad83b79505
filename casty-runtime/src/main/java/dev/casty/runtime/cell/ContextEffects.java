package dev.casty.runtime.cell;

import dev.casty.ActorRef;
import dev.casty.ActorSystem;
import dev.casty.runtime.actor.delivery.DeliveryBacklog;
import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.delivery.StoredReplyTo;
import dev.casty.runtime.actor.durability.DurableContext;
import dev.casty.runtime.actor.host.CallResult;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.effects.ActorEffects;
import dev.casty.runtime.durable.effects.ReminderSchedule;
import dev.casty.runtime.durable.effects.saga.SagaInterpreter;
import dev.casty.runtime.durable.parts.StoredMessage;
import dev.casty.spi.GeneratedContext;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.SagaActor;
import dev.casty.spi.SagaRun;
import dev.casty.spi.Target;
import dev.casty.stream.EventPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Implements the methods of a {@link DurableActor}'s context that change its state or store an effect. */
interface ContextEffects extends DurableContext {
    DurableActor durable();

    Cell cell();

    @Override
    default void erase() {
        durable().effects().eraseAtEnd();
    }

    @Override
    default void deleteState() {
        if (cell().instanceIfAny() instanceof SagaActor<?> saga) {
            CellEffects.interpreter(durable(), saga).beforeDeletion();
        }
        durable().turn().intents().deleteAtEnd();
    }

    @Override
    default long fencingToken() {
        return durable().persistence().ownership().fencingToken();
    }

    // ---- deliveries and calls

    @Override
    default ActorRef deliveringRef(ActorRef receiver, DeliveryTerms.Kind kind) {

        var ref = GeneratedRef.of(receiver);
        var type = ref.actorType().standsFor();
        if (kind == DeliveryTerms.Kind.TO_EXISTING && (type.key() == null || !type.durable())) {
            throw new IllegalArgumentException(
                    "the receiver of deliverToExisting must be a durable keyed actor, but was " + receiver
                            + ": use deliverTo");
        }
        return ref.actorType().ref(new DeliveryTarget(cell(), ref, kind));
    }

    @Override
    default void call(ActorRef receiver, Object message, @Nullable Duration timeout) {
        var effects = durable().effects();
        if (!cell().isHolding()) {
            throw new IllegalStateException(cell().path() + " must use call only in its handlers and hooks");
        }
        effects.call(GeneratedRef.of(receiver), message, timeout);
    }

    @Override
    default int openCalls() {
        var parts = durable().partsIfAny();
        boolean isHandlingResult =
                !cell().isMarked(HandlerInvoker.Marks.IN_HOOK) && cell().current() instanceof CallResult;
        return parts == null || !parts.hasCalls() ? 0 : parts.calls().countOwn() - (isHandlingResult ? 1 : 0);
    }

    @Override
    default boolean owesReply(StoredReplyTo request) {
        var parts = durable().partsIfAny();
        return parts != null && parts.hasRequests() && parts.requests().pending(request) != null;
    }

    @Override
    default void answerRequest(StoredReplyTo request, @Nullable Object reply, @Nullable Throwable failure) {
        durable().effects().answer(request, reply, failure);
    }

    // ---- reminders

    @Override
    default void remind(String name, Instant first, Duration interval, Object message) {
        reminders().set(name, first, interval, Objects.requireNonNull(message, "message"));
    }

    @Override
    default void remind(String name, Duration delay, Duration interval, Object message) {
        reminders().set(name, delay, interval, Objects.requireNonNull(message, "message"));
    }

    @Override
    default boolean cancelReminder(String name) {
        return reminders().cancel(name);
    }

    @Override
    default boolean hasReminder(String name) {
        return reminders().isSet(name);
    }

    private ReminderSchedule reminders() {
        var effects = durable().effects();
        if (!durable().persistence().wakesActors()) {
            throw new IllegalStateException(
                    "the journal of " + cell().path() + " does not store wake times, so it can't"
                            + " hold reminders: use a FileJournal, or implement OpenJournal.due(...)");
        }
        return effects.reminderSchedule();
    }

    @Override
    default Optional<Instant> reminderTime() {
        return ActorEffects.scheduledTime(cell().element());
    }

    @Override
    default long skipMissedTicks() {
        return ActorEffects.skipMissedTicks(cell().element());
    }

    // ---- events and sagas

    @Override
    default void emit(Object event) {
        durable().effects().emitter().emit(event);
    }

    @Override
    default EventPosition eventPosition() {
        return durable().effects().emitter().position();
    }

    @Override
    default <R extends @Nullable Object> SagaRun<R> sagaRun(
            SagaActor<R> saga, GeneratedContext<?> context, SagaRun.Refusals refusals) {
        return new SagaInterpreter<>(
                saga, context, cell(), refusals, durable().effects().saga());
    }

    /** The target of a {@code deliverTo} ref, which puts each message into the sender's outbox. */
    final class DeliveryTarget implements Target, DeliveryBacklog.Source, StoredMessage.Forwarder {
        private final Cell sender;
        private final GeneratedRef receiver;
        private final DeliveryTerms.Kind kind;

        DeliveryTarget(Cell sender, GeneratedRef receiver, DeliveryTerms.Kind kind) {
            this.kind = kind;
            this.sender = sender;
            this.receiver = receiver;
        }

        @Override
        public DeliveryBacklog backlog() {
            return effectsOfSender().backlog();
        }

        @Override
        public void tell(Object message) {
            inHandler().deliver(receiver, Objects.requireNonNull(message, "message"), kind);
        }

        @Override
        public void forward(Object message, StoredMessage stored) {
            inHandler().forward(receiver, message, stored, kind);
        }

        /** The ref may have been kept from an earlier activation. */
        private ActorEffects effectsOfSender() {
            sender.checkAlive("deliverTo");
            return DurableActor.of(sender).effects();
        }

        private ActorEffects inHandler() {
            var effects = effectsOfSender();
            if (!sender.isHolding()) {
                throw new IllegalStateException(sender.path() + " must use deliverTo only in its handlers and hooks");
            }
            return effects;
        }

        @Override
        public @Nullable Object ask(Object message, @Nullable Duration timeout) {
            throw noReply(message);
        }

        @Override
        public <T extends @Nullable Object> CompletableFuture<T> askAsync(Object message, @Nullable Duration timeout) {
            throw noReply(message);
        }

        private UnsupportedOperationException noReply(Object message) {
            var problem = "a delivery can't be asked, because its sender may restart before the reply";
            return new UnsupportedOperationException(Descriptions.howToSend(message)
                    .map(advice -> problem + ". " + advice)
                    .orElse(problem + ": have " + receiver + " deliver a message back, or ask it without deliverTo"));
        }

        @Override
        public String path() {
            return receiver.path();
        }

        @Override
        public ActorSystem system() {
            return receiver.target().system();
        }
    }
}
