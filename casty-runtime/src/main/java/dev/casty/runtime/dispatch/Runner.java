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
     * A cache of {@linkplain #settle dedicated} runners, indexed by the low bits of the thread id; three times as fast
     * as the thread-local. It needs no synchronization, because a thread trusts only the entry that it wrote itself.
     */
    private static final @Nullable Runner[] NEARBY = new Runner[1024];

    /**
     * The same kind of cache for platform threads that have no runner. It stores thread ids, which are never reused, so
     * it retains no thread. Virtual threads are too numerous, and would only evict each other.
     */
    private static final long[] OUTSIDE = new long[NEARBY.length];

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
    public final void attach(Object left) {
        attachment = left;
    }

    /** Takes the reusable buffer, which is probably in the CPU cache, or returns null. For the runner's thread. */
    public final @Nullable ByteBuf takeBuffer() {
        var left = buffer;
        buffer = null;
        return left;
    }

    /** Stores a buffer for the next task that encodes something. Call it on the runner's thread. */
    public final void leaveBuffer(ByteBuf left) {
        buffer = left;
    }

    /** Returns the current thread's runner, or null if it has none. */
    public static @Nullable Runner current() {
        var thread = Thread.currentThread();
        int place = placeOf(thread);
        var nearby = NEARBY[place];
        if (nearby != null && nearby.thread == thread) {
            return nearby;
        }
        return OUTSIDE[place] == thread.threadId() ? null : lookUp(thread, place);
    }

    private static @Nullable Runner lookUp(Thread thread, int place) {
        var own = CURRENT.get();
        if (own == null && !thread.isVirtual()) {
            OUTSIDE[place] = thread.threadId();
        }
        return own;
    }

    private static int placeOf(Thread thread) {
        return (int) thread.threadId() & NEARBY.length - 1;
    }

    /** Returns the task that the current thread is running, or null. */
    public static @Nullable Task currentTask() {
        var runner = current();
        return runner == null ? null : runner.task;
    }

    /** Binds this runner to the current thread. */
    protected final void bind() {
        CURRENT.set(this);
        int place = placeOf(Thread.currentThread());
        NEARBY[place] = null;
        OUTSIDE[place] = 0;
    }

    /** Like {@link #bind}, for a thread that has this runner for life. It must call {@link #leave} at its end. */
    protected final void settle() {
        bind();
        var own = Thread.currentThread();
        thread = own;
        NEARBY[placeOf(own)] = this;
    }

    protected final void leave() {
        NEARBY[placeOf(Thread.currentThread())] = null;
    }

    /** Whether the current task should end its turn after this message. */
    public abstract boolean givesWay();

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
    static final class Visitor extends Runner {
        /** Runs a task on the current thread, and then restores that thread's previous runner. */
        static void runHere(Task task) {
            var outer = CURRENT.get();
            var visitor = new Visitor();
            visitor.bind();
            try {
                visitor.run(task);
            } finally {
                CURRENT.set(outer);
            }
        }

        @Override
        public boolean givesWay() {
            return false;
        }

        @Override
        public boolean ownsThread() {
            return false;
        }
    }
}
