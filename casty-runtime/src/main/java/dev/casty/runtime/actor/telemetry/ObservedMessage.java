package dev.casty.runtime.actor.telemetry;

import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.origin.OriginMark;
import dev.casty.runtime.dispatch.Runner;
import dev.casty.runtime.time.Clock;
import dev.casty.telemetry.ActorInfo;
import dev.casty.telemetry.MessageInfo;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A wrapper that carries a message together with its timestamps and listener contexts, such as a trace span, and its {@link OriginMark}. It
 * replaces a plain message in the mailbox; an ask, a timer or a continuation holds it inside.
 *
 * <p>It is confined to the thread that has the message. The exception is the caller of an ask, which may get its reply
 * while the handler is still running, and doesn't write the handler's fields.
 */
public final class ObservedMessage extends Envelope implements MessageInfo {
    /** The header of a {@linkplain #converted converted} message that is forwarded. */
    private static final String CONVERTED = "casty.converted";

    /** The listeners at the time of sending, so that each context goes back to the listener that created it. */
    private final MessageListeners listeners;

    private final Kind kind;
    private final ActorInfo receiver;
    private Object message;
    private final long sentAt;
    private long enqueuedAt;
    private long begunAt;
    private long waited = -1;
    private long handled = -1;
    private @Nullable Object context;
    private @Nullable Object reply;
    private @Nullable Object lastRun;
    private @Nullable OriginMark mark;
    private boolean isConverted;

    ObservedMessage(MessageListeners listeners, Kind kind, ActorInfo receiver, Object message) {
        this.listeners = listeners;
        this.kind = kind;
        this.receiver = receiver;
        this.message = message;
        sentAt = listeners.nanoTime();
        enqueuedAt = sentAt;
    }

    /** Returns the wrapped message, or the element itself if it is not a wrapper. */
    public static Object unwrap(Object element) {
        return element instanceof ObservedMessage observed ? observed.message : element;
    }

    /**
     * Wraps a follow-up message, such as a retry, with the context of the original element. Returns the message
     * unchanged if the element was not observed.
     */
    public static Object followUp(@Nullable Object element, ActorInfo receiver, Object message) {
        if (!(element instanceof ObservedMessage first)) {
            return message;
        }
        var observed = new ObservedMessage(first.listeners, first.kind, receiver, message);
        observed.context = first.context;
        observed.isConverted = first.isConverted;
        return observed;
    }

    /** Returns the headers that accompany an element to another node. */
    public static Map<String, String> headersOf(Object element) {
        return element instanceof ObservedMessage observed ? observed.listeners.headers(observed.context) : Map.of();
    }

    /** Returns the headers with which a converted message is forwarded. */
    public static Map<String, String> withConversion(Map<String, String> headers) {
        var all = new LinkedHashMap<>(headers);
        all.put(CONVERTED, "");
        return all;
    }

    /** Whether a node that has forwarded a message had converted it. */
    public static boolean wasConverted(Map<String, String> headers) {
        return headers.containsKey(CONVERTED);
    }

    /**
     * Returns a message or its wrapper, noting that it was read from another version of its class. It may have lost or
     * gained components, so it can't be compared with a repetition.
     */
    public static ObservedMessage converted(Object element, ActorInfo receiver, Clock clock) {
        var wrapper = wrap(element, receiver, clock);
        wrapper.isConverted = true;
        return wrapper;
    }

    public static boolean isConverted(@Nullable Object element) {
        return element instanceof ObservedMessage observed && observed.isConverted;
    }

    private static ObservedMessage wrap(Object element, ActorInfo receiver, Clock clock) {
        return element instanceof ObservedMessage observed
                ? observed
                : new ObservedMessage(MessageListeners.none(clock), Kind.MESSAGE, receiver, element);
    }

    /** Returns a message or its wrapper with a mark. */
    public static ObservedMessage marked(Object element, ActorInfo receiver, OriginMark mark, Clock clock) {
        var wrapper = wrap(element, receiver, clock);
        wrapper.mark = mark;
        return wrapper;
    }

    public static @Nullable OriginMark markOf(@Nullable Object element) {
        return element instanceof ObservedMessage observed ? observed.mark : null;
    }

    /** Returns the time at which the message was enqueued. */
    public long enqueuedAt() {
        return enqueuedAt;
    }

    void context(@Nullable Object taken) {
        context = taken;
    }

    // ---- lifecycle

    /** Records that the message is being enqueued now, later than it was sent. */
    public void markEnqueued() {
        enqueuedAt = listeners.nanoTime();
    }

    /** Like {@link #markEnqueued()}, for a continuation, whose message is not known until now. */
    public void markEnqueued(Object result) {
        message = result;
        markEnqueued();
    }

    /** Reports the start of the handler. Pass the result to {@link #ended}. */
    public @Nullable Object begun() {
        handled = -1;
        waited = listeners.nanoTime() - enqueuedAt;
        var running = listeners.begun(this, context);
        lastRun = running;
        begunAt = listeners.nanoTime();
        return running;
    }

    /** Reports the end of the handler. */
    public void ended(@Nullable Object running, @Nullable Throwable failure) {
        handled = listeners.nanoTime() - begunAt;
        listeners.ended(this, running, failure);
    }

    /** Reports an answer that is a failure, unless no handler has seen the message. */
    public void refused(Throwable cause) {
        if (waited >= 0) {
            listeners.refused(this, lastRun, cause);
        }
    }

    /** Reports that the caller has received a reply or a failure. */
    public void answered(@Nullable Object value, @Nullable Throwable failure) {
        reply = value;
        listeners.answered(this, context, listeners.nanoTime() - sentAt, failure);
    }

    // ---- MessageInfo

    @Override
    public Kind kind() {
        return kind;
    }

    @Override
    public ActorInfo receiver() {
        return receiver;
    }

    @Override
    public @Nullable ActorInfo sender() {
        if (kind == Kind.TIMER) {
            return receiver; // a reminder may fire on any thread
        }
        return Runner.currentTask() instanceof ActorInfo actor ? actor : null;
    }

    @Override
    public Object message() {
        return message;
    }

    @Override
    public String name() {
        return kind == Kind.CONTINUATION ? TypeNames.CONTINUATION : TypeNames.of(message);
    }

    @Override
    public @Nullable Object reply() {
        return reply;
    }

    @Override
    public long waitingNanos() {
        return waited;
    }

    @Override
    public long handlingNanos() {
        return handled;
    }

    @Override
    public String toString() {
        return name() + " for " + receiver.path();
    }

    /** Returns this message with the trace context of an earlier one, as from {@link #headersOf}. */
    public ObservedMessage inTrace(Map<String, String> headers) {
        return headers.isEmpty()
                ? this
                : Objects.requireNonNullElse(listeners.arrived(kind, receiver, message, headers), this);
    }
}
