package dev.casty.runtime.cell;

import dev.casty.ActorSpec;
import dev.casty.runtime.ask.BlockingAsk;
import dev.casty.runtime.ask.LocalDeadlockDetector;
import dev.casty.runtime.dispatch.Runner;
import dev.casty.runtime.flight.Flight;
import dev.casty.runtime.host.Participant;
import dev.casty.runtime.host.Wording;
import dev.casty.runtime.mailbox.Envelope;
import dev.casty.runtime.telemetry.Attention;
import dev.casty.runtime.telemetry.Tally;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The layer of a cell for its turns on the dispatcher. A turn handles the system messages and a batch of the others; then the cell rests, or asks for another one. A handler
 * that waits for a reply does so within its turn.
 */
abstract class ScheduledCell extends MailboxCell {
    private static final long SECOND_NANOS = 1_000_000_000;

    ScheduledCell(Environment environment, @Nullable Cell parent, @Nullable String name, ActorSpec<?> spec) {
        super(environment, parent, name, spec);
    }

    /** Whether the actor leaves memory with this turn. */
    abstract boolean isLeaving();

    /** Ends the actor that leaves memory. */
    abstract void left();

    /** Called at the beginning of a run. */
    abstract void beforeMail();

    abstract void handleSystem(SystemMessage message);

    /** Hooks of the actor may run from now on, and no message is at hand. */
    abstract void enterHook();

    /** That is over. */
    abstract void leaveHook();

    abstract void handle(Object element);

    /** Submits the cell for the first time. Once, and when whoever had its name before has stopped. */
    final void launch() {
        var persistence = persistence();
        if (persistence == null) {
            environment().dispatcher().execute(this);
        } else {
            // No worker waits for the journal: those who recover are more than there are workers, when a system begins.
            persistence.readAhead(() -> environment().dispatcher().execute(this));
        }
    }

    // ---- asking: any thread

    @Override
    public final @Nullable Object ask(Object message, @Nullable Duration timeout) {
        return Asking.ask(environment(), this, message, timeout);
    }

    /** Lets this cell's handler wait for the reply. */
    final @Nullable Object waitIn(BlockingAsk ask, Participant asked) {
        var waiting = extras();
        waiting.waitsIn = ask;
        try {
            LocalDeadlockDetector.check(this, ask);
            letOut();
            asked.deliver(ask);
            return ask.await();
        } finally {
            waiting.waitsIn = null;
            comeBack();
        }
    }

    @Override
    public final <T extends @Nullable Object> CompletableFuture<T> askAsync(
            Object message, @Nullable Duration timeout) {
        return Asking.askAsync(environment(), this, message, timeout);
    }

    @Override
    public final @Nullable BlockingAsk waitsIn() {
        var all = extrasIfAny();
        return all == null ? null : all.waitsIn;
    }

    // ---- turns: one thread at a time

    @Override
    public final void run() {
        run(Runner.current());
    }

    @Override
    public final void run(@Nullable Runner runner) {
        // An interrupt is meant for the handler that ran, not for the next one.
        var interruptible = runner != null && runner.ownsThread() ? Thread.currentThread() : null;
        int left = environment().dispatcher().batch();
        var tally = Attention.now() == Attention.NONE
                ? null
                : environment().listeners().tally(runner);
        // Once, as it lies beside the tail, which senders write all the time.
        var type = tally == null ? null : plan().type();
        Tally.Line line = null;
        try {
            beforeMail();
            handleSystemMail();
            // What a hook has told the actor itself, such as to stop, comes before the next message.
            while (left > 0 && !hasSystemMail() && acceptsMail()) {
                boolean elsewhere = hasExtras() && comesFromElsewhere();
                var element = elsewhere ? nextElsewhere() : peek();
                if (element == null) {
                    break;
                }
                left--;
                if (tally != null && type != null) {
                    line = MessageCount.add(element, type, tally, line);
                }
                try {
                    handle(element);
                } finally {
                    removeElement(elsewhere);
                }
                if (interruptible != null && interruptible.isInterrupted()) {
                    Thread.interrupted();
                }
                handleSystemMail();
                if (runner != null && runner.givesWay()) {
                    break;
                }
            }
            if (isStopped()) {
                refuseAll();
            } else {
                watchLevel(left == 0);
            }
        } finally {
            endTurn();
        }
    }

    private void endTurn() {
        if (acceptsMail() || isStopped()) {
            if (mustGoOn()) {
                environment().dispatcher().executeLater(this);
            }
        } else if (isLeaving()) {
            leave();
        } else if (!isSuspended()) {
            environment().dispatcher().executeLater(this);
        }
    }

    /** When it rests, whoever still adds something hands it on by himself. */
    private void leave() {
        left();
        if (isAsleep()) {
            if (mustGoOn() && !wakeUp()) {
                environment().dispatcher().executeLater(this);
            }
            return;
        }
        while (mustGoOn()) {
            if (hasSystemMail()) {
                environment().dispatcher().executeLater(this);
                return;
            }
            refuseAll();
        }
    }

    /** One round: what the handling of it adds has its turn after the next message, or in the next run. */
    private void handleSystemMail() {
        if (!hasSystemMail()) {
            return;
        }
        enterHook();
        VirtualMachineError error = null;
        for (var mail = takeSystemMail(); mail != null; mail = mail.next) {
            try {
                handleSystem(mail.message);
            } catch (VirtualMachineError e) {
                // It goes on to the thread's handler, but not before the rest: nobody would send that again.
                error = e;
            }
        }
        leaveHook();
        if (error != null) {
            throw error;
        }
    }

    /** Senders may have gone on for long before the handler ends and the level is watched again. */
    @Override
    public final void runsLong(long nanos) {
        tellOfLongRun(nanos);
        if (!isBounded()) {
            tellIfHigh();
        }
    }

    private void tellOfLongRun(long nanos) {
        var message = current();
        if (nanos < 2 * SECOND_NANOS) {
            Flight.runsLong(this, message == null ? "" : Wording.name(message));
        }
        environment().listeners().handlerRunsLong(this, message, Duration.ofNanos(nanos));
    }

    @Override
    public final @Nullable Object current() {
        var element = element();
        return element instanceof Envelope envelope ? envelope.message() : element;
    }

    /** Whether the current thread is running this cell. */
    final boolean isOnOwnThread() {
        return Runner.currentTask() == this;
    }
}
