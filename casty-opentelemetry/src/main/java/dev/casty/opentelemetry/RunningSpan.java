package dev.casty.opentelemetry;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import org.jspecify.annotations.Nullable;

/** The span of a running handler, which is current on the handler's thread until it ends. */
final class RunningSpan {
    private static final AttributeKey<String> ERROR = AttributeKey.stringKey("error.type");

    private final Span span;
    private final Scope scope;
    private boolean hasEnded;

    /** Makes the span current, together with the rest of the sender's context, such as baggage. */
    @SuppressWarnings("MustBeClosedChecker") // end() closes it, after the handler.
    RunningSpan(Span span, Context senderContext) {
        this.span = span;
        scope = senderContext.with(span).makeCurrent();
    }

    SpanContext context() {
        return span.getSpanContext();
    }

    /** Records a failure that the handler doesn't throw. Returns false if the span has ended. Thread-safe. */
    synchronized boolean fail(Throwable cause) {
        if (!hasEnded) {
            record(span, cause);
        }
        return !hasEnded;
    }

    void end(@Nullable Throwable failure) {
        scope.close();
        synchronized (this) {
            hasEnded = true;
        }
        end(span, failure);
    }

    static void end(Span span, @Nullable Throwable failure) {
        if (failure != null) {
            record(span, failure);
        }
        span.end();
    }

    private static void record(Span span, Throwable failure) {
        span.recordException(failure)
                .setAttribute(ERROR, failure.getClass().getName())
                .setStatus(StatusCode.ERROR);
    }
}
