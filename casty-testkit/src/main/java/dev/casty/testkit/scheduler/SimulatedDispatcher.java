package dev.casty.testkit.scheduler;

import dev.casty.runtime.dispatch.Dispatcher;
import dev.casty.runtime.dispatch.Task;
import java.util.List;

/** The dispatcher of a simulated process, which runs actor turns as steps of the {@link SimulationScheduler}. */
record SimulatedDispatcher(SimulationScheduler scheduler, SimulatedProcess process) implements Dispatcher {

    @Override
    public void execute(Task task) {
        scheduler.submit(process, task);
    }

    @Override
    public void executeLater(Task task) {
        scheduler.submit(process, task);
    }

    @Override
    public int batchSize() {
        return scheduler.randomBatch();
    }

    @Override
    public void park(long nanos) {
        scheduler.park(nanos);
    }

    @Override
    public void parkInFuture(Object future) {
        scheduler.park(Long.MAX_VALUE);
    }

    @Override
    public void unpark(Thread thread) {
        scheduler.unpark(thread);
    }

    @Override
    public List<Task> running() {
        return scheduler.running();
    }

    @Override
    public void interruptRunning() {
        scheduler.interruptRunning();
    }

    @Override
    public void shutdown() {
        scheduler.runRemainingSteps();
    }
}
