package dev.casty.runtime.cell;

import dev.casty.ActorSystem;
import dev.casty.codec.Surroundings;
import dev.casty.depth.Depth;
import dev.casty.depth.Slow;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.ask.BlockingAsk;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.mailbox.QueueNode;
import dev.casty.runtime.actor.supervision.CellState;
import dev.casty.runtime.actor.telemetry.SystemListeners;
import dev.casty.runtime.dispatch.Dispatcher;
import dev.casty.runtime.dispatch.Task;
import dev.casty.runtime.durable.effects.context.SystemEffects;
import dev.casty.runtime.time.Clock;
import dev.casty.runtime.time.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.jetbrains.lincheck.datastructures.Validate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Model-checks the interleavings of senders with a cell's batches and its stop. Either the sender or the ending batch must
 * submit the cell, but never both, and every message to a stopped cell must be rejected. Public because Lincheck
 * instantiates it.
 */
@Param(name = "message", gen = IntGen.class, conf = "1:9")
@Slow
public class BatchesModelTest {
    private final Batches batches = new Batches();
    private final CountingCell cell = new CountingCell(batches);

    public BatchesModelTest() {
        cell.launch();
    }

    @Operation
    public void tell(@Param(name = "message") int message) {
        cell.tell(message);
    }

    @Operation
    public void stop() {
        cell.tellSystem(SystemMessage.Stop.INSTANCE);
    }

    /** Simulates a worker. Any number may run at once, as with work stealing. */
    @Operation
    public void runBatch() {
        batches.runOne();
    }

    @Operation
    public void sendAndRun(@Param(name = "message") int message) {
        cell.tell(message);
        batches.runOne();
    }

    @Validate
    public void noMessageWaitsInAnUnscheduledCell() {
        while (batches.runOne()) {
            // until no task is left
        }
        if (cell.hasMail()) {
            throw new IllegalStateException("the cell has messages, but was not submitted");
        }
    }

    @Test
    void noWakeUpIsLostAndBatchesNeverOverlap() {
        new ModelCheckingOptions()
                .iterations(8)
                .invocationsPerIteration(Depth.scaled(100))
                .threads(3)
                .actorsPerThread(2)
                .actorsBefore(1)
                .actorsAfter(0)
                .check(BatchesModelTest.class);
    }

    /** A cell without an actor. */
    private static final class CountingCell extends ScheduledCell {
        private @Nullable QueueNode head;
        private int handled;
        private volatile boolean handling;

        CountingCell(Environment environment) {
            super(environment, null, "a", Script.spec(Script::new));
            enter(CellState.RUNNING);
        }

        @Override
        protected @Nullable QueueNode head() {
            return head;
        }

        @Override
        protected void head(@Nullable QueueNode head) {
            this.head = head;
        }

        @Override
        Object instanceIfAny() {
            return this;
        }

        boolean hasMail() {
            int before = handled;
            run();
            return handled != before;
        }

        @Override
        void handle(Object element) {
            count();
        }

        @Override
        void handleSystem(SystemMessage message) {
            count();
            enter(CellState.STOPPED);
        }

        @Override
        public void reject(Object element) {
            count();
        }

        private void count() {
            if (handling) {
                throw new IllegalStateException("two batches at a time");
            }
            handling = true;
            handled++;
            handling = false;
        }

        @Override
        void beforeSuspension() {}

        @Override
        void completePassivation() {}

        @Override
        boolean reactivate() {
            throw new UnsupportedOperationException();
        }

        @Override
        void launchDurable() {
            throw new AssertionError("the cell is not durable");
        }

        @Override
        public void enqueueReply(Envelope element) {
            enqueue(element);
        }

        @Override
        public Object awaitReply(BlockingAsk ask) {
            throw new AssertionError("it asks no actor");
        }

        @Override
        void beginBatch() {}

        @Override
        void enterHook() {}

        @Override
        void leaveHook() {}
    }

    /** A minimal environment and dispatcher that only queues the submitted tasks. */
    private static final class Batches extends StubEnvironment implements Dispatcher {
        private final SystemListeners listeners = new SystemListeners(() -> 0, List.of());
        private final ConcurrentLinkedQueue<Task> tasks = new ConcurrentLinkedQueue<>();

        boolean runOne() {
            var task = tasks.poll();
            if (task != null) {
                task.run();
            }
            return task != null;
        }

        @Override
        public SystemEffects effects() {
            throw new AssertionError("no actor of this test is durable");
        }

        @Override
        public SystemListeners listeners() {
            return listeners;
        }

        @Override
        public void execute(Task task) {
            tasks.add(task);
        }

        @Override
        public void executeLater(Task task) {
            tasks.add(task);
        }

        @Override
        public int batchSize() {
            return 1;
        }

        @Override
        public Dispatcher dispatcher() {
            return this;
        }

        @Override
        public void park(long nanos) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void unpark(Thread thread) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<Task> running() {
            return List.of();
        }

        @Override
        public void interruptRunning() {}

        @Override
        public void shutdown() {}

        @Override
        public ActorSystem system() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Scheduler scheduler() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Clock clock() {
            throw new UnsupportedOperationException();
        }

        @Override
        public RandomGenerator random() {
            throw new UnsupportedOperationException();
        }

        @Override
        public @Nullable OpenJournal journal(String path) {
            return null;
        }

        @Override
        public EventBus eventBus() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Executor callbacks() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Surroundings surroundings(String path) {
            return Surroundings.NONE;
        }

        @Override
        public Duration askTimeout() {
            return Duration.ofSeconds(5);
        }

        @Override
        public long nextNumber() {
            return 0;
        }

        @Override
        public void stopped(Cell cell) {}
    }
}
