package dev.casty.opentelemetry;

import dev.casty.telemetry.MessageInfo;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import org.jspecify.annotations.Nullable;

/** Creates the OpenTelemetry spans of messages. */
record SpanFactory(Tracer tracer) {
    private static final AttributeKey<String> ACTOR = AttributeKey.stringKey("casty.actor.class");
    private static final AttributeKey<String> PATH = AttributeKey.stringKey("casty.actor.path");
    private static final AttributeKey<String> MESSAGE = AttributeKey.stringKey("casty.message.type");
    private static final AttributeKey<String> SYSTEM = AttributeKey.stringKey("messaging.system");
    private static final AttributeKey<String> OPERATION_NAME = AttributeKey.stringKey("messaging.operation.name");
    private static final AttributeKey<String> OPERATION_TYPE = AttributeKey.stringKey("messaging.operation.type");
    private static final AttributeKey<String> DESTINATION = AttributeKey.stringKey("messaging.destination.name");

    /**
     * Starts the span of a message and makes it current.
     *
     * @param path the actor's path, or null to omit it
     * @param senderContext the sender's context
     */
    RunningSpan start(MessageInfo message, @Nullable String path, Context senderContext) {
        var sender = Span.fromContext(senderContext).getSpanContext();
        var span = builder("", "process", message, path).setSpanKind(kind(message, sender));
        if (!startsNewTrace(message)) {
            span.setParent(senderContext);
        } else if (sender.isValid()) {
            span.setNoParent().addLink(sender);
        } else {
            span.setNoParent();
        }
        return new RunningSpan(span.startSpan(), senderContext);
    }

    /** Starts the span on the sender's side, as a child of the current one. */
    Span startSend(MessageInfo message, @Nullable String path) {
        boolean isAsk = message.kind() == MessageInfo.Kind.ASK;
        return builder(isAsk ? "ask " : "send ", "send", message, path)
                .setSpanKind(isAsk ? SpanKind.CLIENT : SpanKind.PRODUCER)
                .startSpan();
    }

    /** Starts the span of a reply that follows after its handler has ended. */
    Span startReply(MessageInfo ask, @Nullable String path, SpanContext handler) {
        return builder("reply ", "settle", ask, path)
                .setParent(Context.root().with(Span.wrap(handler)))
                .startSpan();
    }

    /** The destination is the actor's class, because backends group by it and paths are unbounded. */
    private SpanBuilder builder(String prefix, String operation, MessageInfo message, @Nullable String path) {
        var type = message.receiver().actorClass();
        var actor = nameOf(type);
        var span = tracer.spanBuilder(prefix + nameOf(actor, message.name()))
                .setAttribute(ACTOR, actor)
                .setAttribute(MESSAGE, message.name())
                .setAttribute(SYSTEM, "casty")
                .setAttribute(OPERATION_NAME, operation)
                .setAttribute(OPERATION_TYPE, operation)
                .setAttribute(DESTINATION, type.getName());
        return path == null ? span : span.setAttribute(PATH, path);
    }

    /** Returns {@code "Cart.Add"} if the message class is nested in the actor class, otherwise {@code "Cart Add"}. */
    private static String nameOf(String actor, String message) {
        return message.startsWith(actor + ".") ? message : actor + " " + message;
    }

    /** Omits the package, like the names of messages. */
    static String nameOf(Class<?> type) {
        var full = type.getName();
        return full.substring(full.lastIndexOf('.') + 1).replace('$', '.');
    }

    /** Timers and notifications may arrive days after the span that caused them, which would make its trace useless. */
    private static boolean startsNewTrace(MessageInfo message) {
        return switch (message.kind()) {
            case TIMER, NOTICE -> true;
            default -> false;
        };
    }

    private static SpanKind kind(MessageInfo message, SpanContext sender) {
        if (!sender.isRemote()) {
            return SpanKind.INTERNAL;
        }
        return message.kind() == MessageInfo.Kind.ASK ? SpanKind.SERVER : SpanKind.CONSUMER;
    }
}
