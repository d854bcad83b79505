package dev.casty.opentelemetry;

import dev.casty.telemetry.MessageInfo;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import org.jspecify.annotations.Nullable;

/** Creates the OpenTelemetry span for each handled message. */
final class SpanFactory {
    private static final AttributeKey<String> ACTOR = AttributeKey.stringKey("casty.actor.class");
    private static final AttributeKey<String> PATH = AttributeKey.stringKey("casty.actor.path");
    private static final AttributeKey<String> MESSAGE = AttributeKey.stringKey("casty.message.type");

    private final Tracer tracer;

    SpanFactory(Tracer tracer) {
        this.tracer = tracer;
    }

    /**
     * Starts the span of a message and makes it current.
     *
     * @param path the actor's path, or null to omit it
     * @param senderContext the sender's context
     */
    RunningSpan start(MessageInfo message, @Nullable String path, Context senderContext) {
        var sender = Span.fromContext(senderContext).getSpanContext();
        var actor = nameOf(message.receiver().actorClass());
        var span = tracer.spanBuilder(nameOf(actor, message.name()))
                .setSpanKind(kind(message, sender))
                .setAttribute(ACTOR, actor)
                .setAttribute(MESSAGE, message.name());
        if (path != null) {
            span.setAttribute(PATH, path);
        }
        if (!startsNewTrace(message)) {
            span.setParent(senderContext);
        } else if (sender.isValid()) {
            span.setNoParent().addLink(sender);
        } else {
            span.setNoParent();
        }
        return new RunningSpan(span.startSpan(), senderContext);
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
