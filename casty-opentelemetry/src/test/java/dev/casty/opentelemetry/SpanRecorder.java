package dev.casty.opentelemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.time.Duration;

/** An OpenTelemetry SDK that records finished spans in memory. */
final class SpanRecorder {
    private final InMemorySpanExporter spans = InMemorySpanExporter.create();
    final OpenTelemetrySdk sdk = OpenTelemetrySdk.builder()
            .setTracerProvider(SdkTracerProvider.builder()
                    .addSpanProcessor(SimpleSpanProcessor.create(spans))
                    .build())
            .setPropagators(ContextPropagators.create(W3CTraceContextPropagator.getInstance()))
            .build();

    /** Runs the work in a span named "request". */
    void request(Runnable work) {
        var span = sdk.getTracer("test").spanBuilder("request").startSpan();
        Context.root().with(span).wrap(work).run();
        span.end();
    }

    /** Waits for a finished span with this name, and returns the latest. */
    SpanData span(String name) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(spans.getFinishedSpanItems())
                        .extracting(SpanData::getName)
                        .contains(name));
        return spans.getFinishedSpanItems().stream()
                .filter(each -> each.getName().equals(name))
                .reduce((first, second) -> second)
                .orElseThrow();
    }

    /** Asserts that one span is the child of another, in the same trace. */
    void assertChild(String child, String parent) {
        assertThat(span(child).getParentSpanContext().getSpanId())
                .isEqualTo(span(parent).getSpanId());
        assertThat(span(child).getTraceId()).isEqualTo(span(parent).getTraceId());
    }
}
