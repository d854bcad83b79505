package dev.casty.runtime.cell;

import dev.casty.ActorSystem;
import dev.casty.Provisions;
import dev.casty.codec.Surroundings;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.ask.AskerSystem;
import dev.casty.runtime.dispatch.Dispatcher;
import dev.casty.runtime.effects.SystemEffects;
import dev.casty.runtime.event.EventBus;
import dev.casty.runtime.telemetry.Listeners;
import dev.casty.runtime.time.Scheduler;
import dev.casty.spi.ActorType;
import dev.casty.spi.Target;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** What a cell needs of its system. */
public interface Environment extends AskerSystem {
    /** The system as users see it. */
    ActorSystem system();

    /** Who runs cells. */
    @Override
    Dispatcher dispatcher();

    /** Who calls later. */
    @Override
    Scheduler scheduler();

    /** Chance, for jitter. Any thread may use it. */
    RandomGenerator random();

    /** Where the state of the durable actor of this path is kept; null if nowhere. */
    @Nullable
    OpenJournal journal(String path);

    /**
     * Whether the actor of this name acts only as long as the {@link #journal} says that it is this system's, also if it keeps no state.
     */
    default boolean isOwned(String name) {
        return false;
    }

    /** An entry is on its way to this journal that says when its actor is to be woken, in milliseconds since 1970. Any thread. */
    default void wakeAt(long wakeMillis, OpenJournal journal) {}

    /** Returns what the deliveries and reminders of all actors share. Used by durable actors only. */
    SystemEffects effects();

    /**
     * Reactivates the receiver of a delivery, if it is not running. Any thread.
     *
     * @param names the names on its path
     * @param recipe the encoded spec of its top-level ancestor, if the sender has one
     * @param done called once, on any thread
     */
    default void reactivate(List<String> names, ActorType<?, ?> type, byte @Nullable [] recipe, Runnable done) {
        done.run();
    }

    /** Called when a due actor is not found below its running ancestor. Any thread. */
    default void wakeMissing(Cell ancestor, List<String> below) {}

    /** Reactivates the actor of a local path, as if the journal had reported it as due. Any thread. */
    default void wake(String path) {}

    /** Called by a clustered cell without an instance when it has finished its bookkeeping. */
    default void release(Cell cell) {}

    /** Called by a cell that is about to replace its state by a tombstone. */
    default void leavesTombstone(Cell cell) {}

    /**
     * Makes the topmost actor of a path again that has left memory. {@code back} is told who has the name then, or null if nobody does, on any thread, now or soon.
     */
    default void bringBack(String path, Consumer<@Nullable Cell> back) {
        back.accept(null);
    }

    /** Whom to tell what happened. */
    @Override
    EventBus eventBus();

    /** Who is told what happens. */
    Listeners listeners();

    /** Where the state of the durable actor of this path is written and read: how refs in it are found again. */
    Surroundings surroundings(String path);

    /** How long an ask waits that doesn't say. */
    Duration askTimeout();

    /** What the process gives to constructors. */
    default Provisions provisions() {
        return Provisions.none();
    }

    /** A number that no other actor of the system has in its name. */
    long nextNumber();

    /** The actor of this name that has no parent; null if there is none. Any thread. */
    default @Nullable Cell topLevel(String name) {
        return null;
    }

    /** Where refs of an actor lead whose name is a whole path. */
    default Target targetOf(Cell cell) {
        return cell;
    }

    /** Called by a cell that has left memory, before anybody can wake it: only who has a ref of it holds it from now on. */
    default void asleep(Cell cell) {}

    /** Called when something has come for such a cell. False if the system has closed meanwhile, so that it must not begin again. */
    default boolean awake(Cell cell) {
        return true;
    }

    /** Called by a cell without a parent when it has stopped. */
    void stopped(Cell cell);

    /** Called by a cell whose state is somebody else's now. */
    void lost(Cell cell);
}
