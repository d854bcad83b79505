package dev.casty.opentelemetry;

import dev.casty.telemetry.MessageInfo;
import dev.casty.telemetry.MessageListener;
import io.opentelemetry.api.OpenTelemetry;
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
 * never includes the message's contents. If the handler fails, the span records the exception, including its message,
 * and has the status {@code ERROR}.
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

    private CastyTracing(SpanFactory spans, TextMapPropagator propagator, boolean includesPaths, boolean populatesMdc) {
        this.spans = spans;
        this.propagator = propagator;
        this.includesPaths = includesPaths;
        this.populatesMdc = populatesMdc;
    }

    /** Returns a listener that uses the tracer provider and the propagators of {@code openTelemetry}. */
    public static CastyTracing of(OpenTelemetry openTelemetry) {
        Objects.requireNonNull(openTelemetry, "openTelemetry");
        return new CastyTracing(
                new SpanFactory(openTelemetry.getTracer("dev.casty.opentelemetry")),
                openTelemetry.getPropagators().getTextMapPropagator(),
                true,
                false);
    }

    /**
     * Returns a copy that omits the {@code casty.actor.path} attribute, for applications whose actor names contain
     * sensitive data. The MDC entry {@code actor} then holds the actor's class instead of its path.
     */
    public CastyTracing withoutPaths() {
        return new CastyTracing(spans, propagator, false, populatesMdc);
    }

    /**
     * Returns a copy that also populates the {@link org.slf4j.MDC} while a handler runs, so that log lines can be
     * correlated with traces. The keys are {@code actor} (the actor's path), {@code node} (the node's address, or the
     * system's name outside a cluster), {@code message_type}, {@code trace_id} and {@code span_id}.
     */
    public CastyTracing withLogContext() {
        return new CastyTracing(spans, propagator, includesPaths, true);
    }

    @Override
    public Object sent(MessageInfo message) {
        return Context.current();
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
        var path = includesPaths ? message.receiver().path() : null;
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
