package dev.casty.opentelemetry;

import dev.casty.telemetry.MessageInfo;
import dev.casty.telemetry.MessageListener;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.context.propagation.TextMapPropagator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A listener that creates an OpenTelemetry span for each message that an actor handles. Its parent is the span in which
 * the message was sent.
 *
 * <pre>{@code
 * system.listen(CastyTracing.of(openTelemetry));
 * }</pre>
 *
 * <p>The span is current while the handler runs, so calls to instrumented libraries and the messages that the handler
 * sends become part of the trace. Baggage is propagated too. A message from a timer starts a new trace, which is linked
 * to the span that set the timer. Reminders and {@code watch} notifications also start new traces.
 *
 * <p>The context is sent to other nodes with the propagators of the given {@code OpenTelemetry} instance. A trace
 * continues on another node if that node also has a {@code CastyTracing} listener with the same propagators.
 *
 * <p>A span has the attributes {@code casty.actor.class}, {@code casty.actor.path} and {@code casty.message.type}, and
 * OpenTelemetry's {@code messaging.*} attributes. It never includes the message's contents. If the handler fails or
 * answers with a failure, the span records the exception, including its message, and has the status {@code ERROR}. A
 * failure that is sent after the handler has ended gets a child span with that status.
 *
 * <p>Instances are immutable and thread-safe. The configuration methods return a modified copy.
 *
 * @since 0.1.0
 */
public final class CastyTracing implements MessageListener {
    private final SpanFactory spans;
    private final TextMapPropagator propagator;
    private final boolean includesPaths;
    private final boolean populatesMdc;
    private final boolean tracesSenders;

    private CastyTracing(
            SpanFactory spans,
            TextMapPropagator propagator,
            boolean includesPaths,
            boolean populatesMdc,
            boolean tracesSenders) {
        this.spans = spans;
        this.propagator = propagator;
        this.includesPaths = includesPaths;
        this.populatesMdc = populatesMdc;
        this.tracesSenders = tracesSenders;
    }

    /** Returns a listener that uses the tracer provider and the propagators of {@code openTelemetry}. */
    public static CastyTracing of(OpenTelemetry openTelemetry) {
        Objects.requireNonNull(openTelemetry, "openTelemetry");
        return new CastyTracing(
                new SpanFactory(openTelemetry.getTracer("dev.casty.opentelemetry")),
                openTelemetry.getPropagators().getTextMapPropagator(),
                true,
                false,
                false);
    }

    /**
     * Returns a copy that omits the {@code casty.actor.path} attribute, for applications whose actor names contain
     * sensitive data. The MDC entry {@code actor} then holds the actor's class instead of its path.
     */
    public CastyTracing withoutPaths() {
        return new CastyTracing(spans, propagator, false, populatesMdc, tracesSenders);
    }

    /**
     * Returns a copy that also populates the {@link org.slf4j.MDC} while a handler runs. The keys are {@code actor}
     * (the actor's path), {@code node} (the node's address, or the system's name outside a cluster),
     * {@code message_type}, {@code trace_id} and {@code span_id}.
     */
    public CastyTracing withLogContext() {
        return new CastyTracing(spans, propagator, includesPaths, true, tracesSenders);
    }

    /**
     * Returns a copy that also creates a span on the sender's side, as the parent of the handler's span. An ask gets a
     * {@code CLIENT} span that lasts until its reply, failure or timeout, and a send or a delivery gets a
     * {@code PRODUCER} span. This doubles the number of spans.
     */
    public CastyTracing withSenderSpans() {
        return new CastyTracing(spans, propagator, includesPaths, populatesMdc, true);
    }

    @Override
    public Object sent(MessageInfo message) {
        var kind = message.kind();
        if (!tracesSenders || (kind != MessageInfo.Kind.ASK && kind != MessageInfo.Kind.MESSAGE)) {
            return Context.current();
        }
        var span = spans.startSend(message, pathOf(message));
        if (kind == MessageInfo.Kind.MESSAGE) {
            span.end();
        }
        return Context.current().with(span);
    }

    @Override
    public void answered(MessageInfo ask, @Nullable Object context, long nanos, @Nullable Throwable failure) {
        if (tracesSenders && context instanceof Context sent) {
            RunningSpan.end(Span.fromContext(sent), failure);
        }
    }

    @Override
    public Map<String, String> write(Object context) {
        var texts = new HashMap<String, String>();
        propagator.inject((Context) context, texts, (carrier, name, text) -> texts.put(name, text));
        return texts;
    }

    @Override
    public Object read(Map<String, String> texts) {
        return propagator.extract(Context.root(), texts, MapGetter.INSTANCE);
    }

    @Override
    public Object begun(MessageInfo message, @Nullable Object context) {
        var path = pathOf(message);
        var span = spans.start(message, path, context instanceof Context known ? known : Context.root());
        var logContext = populatesMdc ? LogContext.open(message, path, span.context()) : null;
        return new Running(span, logContext);
    }

    @Override
    public void ended(MessageInfo message, @Nullable Object running, @Nullable Throwable failure) {
        if (running instanceof Running begun) {
            if (begun.logContext() != null) {
                begun.logContext().close();
            }
            begun.span().end(failure);
        }
    }

    @Override
    public void refused(MessageInfo ask, @Nullable Object running, Throwable cause) {
        if (running instanceof Running begun && !begun.span().fail(cause)) {
            RunningSpan.end(spans.startReply(ask, pathOf(ask), begun.span().context()), cause);
        }
    }

    private @Nullable String pathOf(MessageInfo message) {
        return includesPaths ? message.receiver().path() : null;
    }

    private record Running(RunningSpan span, @Nullable LogContext logContext) {}

    /** Reads the propagation fields that another node has sent. */
    private enum MapGetter implements TextMapGetter<Map<String, String>> {
        INSTANCE;

        @Override
        @SuppressWarnings("deprecation") // Versions of the library before 1.68 need it.
        public Iterable<String> keys(Map<String, String> carrier) {
            return carrier.keySet();
        }

        @Override
        public @Nullable String get(@Nullable Map<String, String> carrier, String key) {
            return carrier == null ? null : carrier.get(key);
        }
    }
}
