package dev.casty.micrometer;

import dev.casty.telemetry.MessageInfo;
import dev.casty.telemetry.MessageListener;
import io.micrometer.context.ContextSnapshot;
import io.micrometer.context.ContextSnapshotFactory;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A listener that propagates thread-local values, such as the logged-in user, the tenant or MDC entries, from the
 * sender of a message to its handler. It carries every value that has an accessor in Micrometer's
 * {@link io.micrometer.context.ContextRegistry}.
 *
 * <pre>{@code
 * system.listen(new ThreadContext());
 * }</pre>
 *
 * <p>The values follow messages, asks, timers, deliveries and {@code pipeToSelf} callbacks within one process. They are
 * never sent to other nodes or written to a journal. When a handler returns, the thread's previous values are restored.
 * Register this listener before any other listener that sets thread-local values, such as {@code CastyTracing}.
 *
 * <p>This class is thread-safe.
 *
 * @since 0.1.0
 */
public final class ThreadContext implements MessageListener {
    private final ContextSnapshotFactory snapshots;
    /** For messages without a local sender, which must not see values that are already bound to the thread. */
    private final ContextSnapshot emptySnapshot;

    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /**
     * Creates a listener that propagates all values with a registered accessor. A value that the sender doesn't have is
     * cleared while the handler runs.
     */
    public ThreadContext() {
        this(ContextSnapshotFactory.builder().clearMissing(true).build());
    }

    /** Creates a listener that propagates the values that the given factory captures. */
    public ThreadContext(ContextSnapshotFactory snapshots) {
        this.snapshots = Objects.requireNonNull(snapshots, "snapshots");
        emptySnapshot = snapshots.captureFrom();
    }

    @Override
    public Object sent(MessageInfo message) {
        return snapshots.captureAll();
    }

    @Override
    @SuppressWarnings("MustBeClosedChecker") // ended() closes it.
    public Object begun(MessageInfo message, @Nullable Object context) {
        return (context instanceof ContextSnapshot snapshot ? snapshot : emptySnapshot).setThreadLocals();
    }

    @Override
    public void ended(MessageInfo message, @Nullable Object running, @Nullable Throwable failure) {
        if (running instanceof ContextSnapshot.Scope scope) {
            scope.close();
        }
    }

    /** Warns once that the values stay behind when a message goes to another node. */
    @Override
    public void linkUp(String node) {
        if (hasWarned.compareAndSet(false, true)) {
            LoggerFactory.getLogger(ThreadContext.class)
                    .warn("ThreadContext doesn't reach other nodes of the cluster, so a handler sees the sender's"
                            + " values only if both run on the same node. Put the user or the tenant into the"
                            + " message");
        }
    }
}
