package casty.samples.tracing;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.ArrayList;
import java.util.List;

/** Collects and prints the spans of all nodes. A real application would export them to Jaeger or Tempo instead. */
final class Trace implements SpanProcessor {
    private static final AttributeKey<String> NODE = AttributeKey.stringKey("service.instance.id");

    /** The spans, in the order in which they started. */
    private final List<ReadableSpan> spans = new ArrayList<>();

    /** Creates the SDK for one node. In production, each node would be a separate process with its own SDK. */
    OpenTelemetrySdk sdkOf(String node) {
        return OpenTelemetrySdk.builder()
                .setTracerProvider(SdkTracerProvider.builder()
                        .setResource(Resource.create(Attributes.of(NODE, node)))
                        .addSpanProcessor(this)
                        .build())
                .setPropagators(ContextPropagators.create(W3CTraceContextPropagator.getInstance()))
                .build();
    }

    @Override
    public synchronized void onStart(Context parent, ReadWriteSpan span) {
        spans.add(span);
    }

    @Override
    public boolean isStartRequired() {
        return true;
    }

    @Override
    public synchronized void onEnd(ReadableSpan span) {
        notifyAll();
    }

    @Override
    public boolean isEndRequired() {
        return true;
    }

    /** Blocks until a span with the given name exists and all spans have ended. */
    synchronized void awaitEnd(String name) throws InterruptedException {
        while (spans.stream().noneMatch(each -> each.getName().equals(name))
                || !spans.stream().allMatch(ReadableSpan::hasEnded)) {
            wait();
        }
    }

    /** Prints the first span and its descendants, including the traces that link to them. */
    synchronized void print() {
        print(spans.getFirst().toSpanData(), "");
    }

    private void print(SpanData span, String before) {
        var node = span.getResource().getAttribute(NODE);
        boolean isLinked = !span.getLinks().isEmpty();
        IO.println(node + "  " + before + (isLinked ? "later, " : "") + span.getName());
        for (var each : spans) {
            var next = each.toSpanData();
            if (isAfter(next, span.getSpanContext())) {
                print(next, before + "  ");
            }
        }
    }

    private static boolean isAfter(SpanData span, SpanContext other) {
        return span.getParentSpanContext().getSpanId().equals(other.getSpanId())
                || span.getLinks().stream()
                        .map(LinkData::getSpanContext)
                        .anyMatch(each -> each.getSpanId().equals(other.getSpanId()));
    }
}
