package dev.casty.runtime.dispatch;

import io.netty.buffer.ByteBuf;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/** A thread that runs tasks, as the tasks find it: by asking which of them the current thread is running. */
public abstract class Runner {
    private static final ThreadLocal<@Nullable Runner> CURRENT = new ThreadLocal<>();
    /**
     * Those who {@link #settle}, by the last digits of their threads' ids, as far as there is room: found in a third of the time. Without order between threads,
     * because each looks only for what it has written itself.
     */
    private static final @Nullable Runner[] NEARBY = new Runner[1024];

    /**
     * Platform threads that are nobody's, by the last digits of their ids: such a thread is known in a third of the time, too. By its id, which no other thread ever
     * has, so that none is kept here. Virtual threads are so many that they would only write over each other.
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

    /** Written twice a task, so without the fence of a volatile write: other threads only look what runs about now. */
    private volatile @Nullable Task task;

    /** Its thread, if it has settled there. */
    private @Nullable Thread thread;

    private @Nullable Object attachment;
    private @Nullable ByteBuf buffer;

    /** For dispatchers. */
    protected Runner() {}

    /** What a task has left here for the next ones; null if none has. On the runner's own thread. */
    public final @Nullable Object attachment() {
        return attachment;
    }

    /** Leaves something here. On the runner's own thread. */
    public final void attach(Object left) {
        attachment = left;
    }

    /** Takes the buffer that a task has left here, which the processor has at hand; null if none is here. On the runner's own thread. */
    public final @Nullable ByteBuf takeBuffer() {
        var left = buffer;
        buffer = null;
        return left;
    }

    /** Leaves a buffer here for the next task that encodes something. On the runner's own thread. */
    public final void leaveBuffer(ByteBuf left) {
        buffer = left;
    }

    /** The current thread's, or null where it is nobody's worker. */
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

    /** The task that the current thread runs, or null. */
    public static @Nullable Task currentTask() {
        var runner = current();
        return runner == null ? null : runner.task;
    }

    /** Makes the current thread this runner's. */
    protected final void bind() {
        CURRENT.set(this);
        int place = placeOf(Thread.currentThread());
        NEARBY[place] = null;
        OUTSIDE[place] = 0;
    }

    /** As {@link #bind}, for a thread that is this runner's until it ends, and says so: {@link #leave}. */
    protected final void settle() {
        bind();
        var own = Thread.currentThread();
        thread = own;
        NEARBY[placeOf(own)] = this;
    }

    /** The current thread ends. */
    protected final void leave() {
        NEARBY[placeOf(Thread.currentThread())] = null;
    }

    /** Whether the current task should end its run after this message, for the sake of others. */
    public abstract boolean givesWay();

    /** Whether the thread is there for tasks alone, so that an interrupt can only be meant for the task that runs. */
    public boolean ownsThread() {
        return true;
    }

    /** The task that it runs now. */
    public final @Nullable Task task() {
        return task;
    }

    /** Runs a task. */
    protected final void run(Task next) {
        TASK.setRelease(this, next);
        try {
            next.run(this);
        } finally {
            TASK.setRelease(this, null);
        }
    }

    /** A thread that runs a task in between, on its way elsewhere. */
    static final class Visitor extends Runner {
        /** Runs a task on the current thread, whoever's it is. */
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
