package dev.casty.runtime.dispatch;

import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a task that is running or blocked, for inspection.
 *
 * @param thread the task's thread, or null if the dispatcher doesn't expose it
 * @param nanos a lower bound for the run time of the current handler; 0 if unknown, as in the first second
 */
public record RunningTask(Task task, @Nullable Thread thread, long nanos) {}
