package dev.casty.opentelemetry;

import dev.casty.telemetry.MessageInfo;
import io.opentelemetry.api.trace.SpanContext;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * Sets the MDC entries of a running handler, and restores the previous values when it ends. The keys for the trace and
 * span ids match those of other OpenTelemetry instrumentation.
 */
final class LogContext {
    private final Map<String, @Nullable String> previous = new HashMap<>();

    static LogContext open(MessageInfo message, @Nullable String path, SpanContext span) {
        var opened = new LogContext();
        opened.put("actor", path == null ? SpanFactory.nameOf(message.receiver().actorClass()) : path);
        opened.put("node", message.receiver().node());
        opened.put("message_type", message.name());
        if (span.isValid()) {
            opened.put("trace_id", span.getTraceId());
            opened.put("span_id", span.getSpanId());
        }
        return opened;
    }

    private void put(String name, String value) {
        previous.put(name, MDC.get(name));
        MDC.put(name, value);
    }

    void close() {
        previous.forEach((name, value) -> {
            if (value == null) {
                MDC.remove(name);
            } else {
                MDC.put(name, value);
            }
        });
    }
}
