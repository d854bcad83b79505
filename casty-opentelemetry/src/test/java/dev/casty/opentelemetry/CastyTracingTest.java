package dev.casty.opentelemetry;

import static io.opentelemetry.api.common.AttributeKey.stringKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import ch.qos.logback.classic.Level;
import dev.casty.ActorSystem;
import dev.casty.depth.CapturedLog;
import dev.casty.journal.MemoryJournal;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the attributes of spans, and the MDC entries of log lines. */
class CastyTracingTest {
    private final SpanRecorder recorded = new SpanRecorder();

    private SpanData arrive(CastyTracing tracing) {
        try (var system = ActorSystem.builder()
                .name("shop")
                .journal(new MemoryJournal())
                .listener(tracing)
                .build()) {
            recorded.request(() -> system.actor("visa-4000", WalkerRef.spec()).ask(new Walker.Arrive("4111")));
        }
        return recorded.span("Walker.Arrive");
    }

    @Test
    void aSpanNamesTheActorAndMessageTypeButNoContents() {
        assertThat(arrive(CastyTracing.of(recorded.sdk)).getAttributes().asMap())
                .isEqualTo(Map.of(
                        stringKey("messaging.system"),
                        "casty",
                        stringKey("messaging.operation.name"),
                        "process",
                        stringKey("messaging.operation.type"),
                        "process",
                        stringKey("messaging.destination.name"),
                        Walker.class.getName(),
                        stringKey("casty.actor.class"),
                        "Walker",
                        stringKey("casty.actor.path"),
                        "/visa-4000",
                        stringKey("casty.message.type"),
                        "Walker.Arrive"));
    }

    @Test
    void theSpanOfAnOperationIsNamedAfterItsMethod() {
        try (var system =
                ActorSystem.builder().listener(CastyTracing.of(recorded.sdk)).build()) {
            recorded.request(() -> system.actor("cart", CartRef.spec()).add("green tea"));
        }

        var span = recorded.span("Cart.add");
        assertThat(span.getAttributes().get(stringKey("casty.message.type"))).isEqualTo("Cart.add");
        assertThat(span.getTraceId()).isEqualTo(recorded.span("request").getTraceId());
        assertThat(span.toString()).doesNotContain("green tea");
    }

    @Test
    void pathsCanBeLeftOut() {
        assertThat(arrive(CastyTracing.of(recorded.sdk).withoutPaths()).toString())
                .doesNotContain("visa");
    }

    @Test
    void aFailureIsInTheSpan() {
        try (var system = ActorSystem.builder()
                .journal(new MemoryJournal())
                .listener(CastyTracing.of(recorded.sdk))
                .build()) {
            var walker = system.actor("walker", WalkerRef.spec());
            assertThat(catchThrowable(() -> walker.ask(new Walker.Go(ctx -> {
                        throw new IllegalStateException("on purpose");
                    }))))
                    .isNotNull();
        }
        var span = recorded.span("Walker.Go");
        assertThat(span.getStatus().getStatusCode()).isEqualTo(StatusCode.ERROR);
        assertThat(span.getAttributes().get(stringKey("error.type"))).isEqualTo("java.lang.IllegalStateException");
        assertThat(span.getEvents())
                .singleElement()
                .satisfies(each -> assertThat(each.getAttributes().get(stringKey("exception.message")))
                        .isEqualTo("on purpose"));
    }

    private Map<String, String> logged(CastyTracing tracing) {
        return CapturedLog.during(Level.INFO, Walker.class.getName(), () -> arrive(tracing))
                .events()
                .getFirst()
                .getMDCPropertyMap();
    }

    @Test
    void theLogContextAddsActorNodeMessageAndTraceIds() {
        var tracing = CastyTracing.of(recorded.sdk);
        assertThat(logged(tracing)).isEmpty();

        var entries = logged(tracing.withLogContext());
        var span = recorded.span("Walker.Arrive");
        assertThat(entries)
                .isEqualTo(Map.of(
                        "actor",
                        "/visa-4000",
                        "node",
                        "shop",
                        "message_type",
                        "Walker.Arrive",
                        "trace_id",
                        span.getTraceId(),
                        "span_id",
                        span.getSpanId()));
        assertThat(logged(tracing.withLogContext().withoutPaths())).containsEntry("actor", "Walker");
    }
}
