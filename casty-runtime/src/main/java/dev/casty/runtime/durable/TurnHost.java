package dev.casty.runtime.durable;

import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.send.SendingActor;
import dev.casty.runtime.actor.supervision.ActorFailure;
import dev.casty.runtime.actor.turn.Ending;
import dev.casty.runtime.actor.turn.Input;
import dev.casty.spi.Restored;
import java.util.List;

/** The view of a durable actor that its {@link Turn} needs. Confined to the actor's thread. */
public interface TurnHost extends PersistentActor {
    /** Returns the actor as the sender and receiver of messages. */
    SendingActor cell();

    EventBus events();

    /** Calls the handler for a message, and neither commits nor supervises. */
    Ending invoke(Input input);

    /** Lets a handler that has been rolled back answer again. */
    void forgetAnswer();

    /** Replaces the behavior stack, which is given bottom first. */
    void restoreBehaviors(List<Restored<?>> stack);

    /** Whether an effect has been failing, and a restart for its next failure would end the work of earlier turns. */
    boolean hasWorkToProtect();

    /** Whether supervision would keep an instance that {@link #hasWorkToProtect} after this failure of an effect. */
    boolean skipsRestart(String effectId);

    /**
     * Leaves a failure to supervision.
     *
     * @param isRolledBack whether the instance has been restored, so that the failure only has to be reported
     */
    void failed(ActorFailure failure, boolean isRolledBack);

    /** Restarts the actor after a rollback, without reporting or counting a failure. */
    void replaceInstance(Throwable cause);

    /** Reads the state again after the journal has dropped an entry, and restores it into the running instance. */
    void reload(Throwable cause);

    /** Whether a caller waits for a reply that only a callback or a field in memory can give. */
    boolean owesRepliesFromMemory();

    /** Fails the replies that callbacks have yet to give, because a rollback undoes a change that one of them has made. */
    void failOwedReplies();
}
