package dev.casty.runtime.dispatch;

import io.netty.buffer.ByteBuf;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/**
 * The per-thread context of a thread that runs tasks. It tells code which task the current thread is running, and
 * caches objects for reuse between tasks.
 */
public abstract class Runner {
    private static final ThreadLocal<@Nullable Runner> CURRENT = new ThreadLocal<>();
    /**
     * A cache of {@linkplain #bindDedicated dedicated} runners, indexed by the low bits of the thread id; three times as fast
     * as the thread-local. It needs no synchronization, because a thread trusts only the entry that it wrote itself.
     */
    private static final @Nullable Runner[] RUNNER_CACHE = new Runner[1024];

    /**
     * The same kind of cache for platform threads that have no runner. It stores thread ids, which are never reused, so
     * it retains no thread. Virtual threads are too numerous, and would only evict each other.
     */
    private static final long[] NON_RUNNER_CACHE = new long[RUNNER_CACHE.length];

    private static final VarHandle TASK;

    static {
        try {
            TASK = MethodHandles.lookup().findVarHandle(Runner.class, "task", Task.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** Written twice per task, so with release semantics only. Other threads need only an approximate view. */
    private volatile @Nullable Task task;

    /** The runner's dedicated thread, if it has one. */
    private @Nullable Thread thread;

    private @Nullable Object attachment;
    private @Nullable ByteBuf buffer;

    protected Runner() {}

    /** Returns the object that an earlier task attached, or null. Call it on the runner's thread. */
    public final @Nullable Object attachment() {
        return attachment;
    }

    /** Attaches an object for later tasks. Call it on the runner's thread. */
    public final void attach(Object value) {
        attachment = value;
    }

    /** Takes the reusable buffer, which is probably in the CPU cache, or returns null. For the runner's thread. */
    public final @Nullable ByteBuf takeBuffer() {
        var value = buffer;
        buffer = null;
        return value;
    }

    /** Stores a buffer for the next task that encodes something. Call it on the runner's thread. */
    public final void returnBuffer(ByteBuf value) {
        buffer = value;
    }

    /** Returns the current thread's runner, or null if it has none. */
    public static @Nullable Runner current() {
        var thread = Thread.currentThread();
        int slot = slotOf(thread);
        var cached = RUNNER_CACHE[slot];
        if (cached != null && cached.thread == thread) {
            return cached;
        }
        return NON_RUNNER_CACHE[slot] == thread.threadId() ? null : lookUp(thread, slot);
    }

    private static @Nullable Runner lookUp(Thread thread, int slot) {
        var own = CURRENT.get();
        if (own == null && !thread.isVirtual()) {
            NON_RUNNER_CACHE[slot] = thread.threadId();
        }
        return own;
    }

    private static int slotOf(Thread thread) {
        return (int) thread.threadId() & RUNNER_CACHE.length - 1;
    }

    /** Returns the task that the current thread is running, or null. */
    public static @Nullable Task currentTask() {
        var runner = current();
        return runner == null ? null : runner.task;
    }

    /** Binds this runner to the current thread. */
    protected final void bind() {
        CURRENT.set(this);
        int slot = slotOf(Thread.currentThread());
        RUNNER_CACHE[slot] = null;
        NON_RUNNER_CACHE[slot] = 0;
    }

    /** Like {@link #bind}, for a thread that has this runner for life. It must call {@link #unbind} at its end. */
    protected final void bindDedicated() {
        bind();
        var own = Thread.currentThread();
        thread = own;
        RUNNER_CACHE[slotOf(own)] = this;
    }

    protected final void unbind() {
        RUNNER_CACHE[slotOf(Thread.currentThread())] = null;
    }

    /** Whether the current task should end its batch after this message. */
    public abstract boolean shouldYield();

    /** Whether the thread runs only tasks, so that an interrupt can only be meant for the current task. */
    public boolean ownsThread() {
        return true;
    }

    public final @Nullable Task task() {
        return task;
    }

    protected final void run(Task next) {
        TASK.setRelease(this, next);
        try {
            next.run(this);
        } finally {
            TASK.setRelease(this, null);
        }
    }

    /** A temporary runner on a borrowed thread. */
    static final class Borrowed extends Runner {
        /** Runs a task on the current thread, and then restores that thread's previous runner. */
        static void runHere(Task task) {
            var outer = CURRENT.get();
            var visitor = new Borrowed();
            visitor.bind();
            try {
                visitor.run(task);
            } finally {
                CURRENT.set(outer);
            }
        }

        @Override
        public boolean shouldYield() {
            return false;
        }

        @Override
        public boolean ownsThread() {
            return false;
        }
    }
}
