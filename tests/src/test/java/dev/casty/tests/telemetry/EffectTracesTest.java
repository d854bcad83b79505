package dev.casty.tests.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.AskTimeoutException;
import dev.casty.journal.MemoryJournal;
import dev.casty.opentelemetry.CastyTracing;
import dev.casty.testkit.Simulation;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the spans of keyed actors, calls, requests, events and refusals. */
class EffectTracesTest {
    private final List<SpanData> spans = new CopyOnWriteArrayList<>();
    private final CastyTracing tracing = CastyTracing.of(OpenTelemetrySdk.builder()
            .setTracerProvider(SdkTracerProvider.builder()
                    .addSpanProcessor(SimpleSpanProcessor.create(new Exporter()))
                    .build())
            .build());

    private static void traced(CastyTracing listener, Consumer<ActorSystem> work) {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            simulation.system().listen(listener);
            work.accept(simulation.system());
            simulation.advance(Duration.ofSeconds(30));
        });
    }

    private SpanData span(String name) {
        assertThat(spans).extracting(SpanData::getName).contains(name);
        return spans.stream()
                .filter(each -> each.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private void assertChild(String child, String parent) {
        assertThat(span(child).getParentSpanId())
                .as(child)
                .isEqualTo(span(parent).getSpanId());
    }

    private void assertFailed(String name) {
        assertThat(span(name).getStatus().getStatusCode()).as(name).isEqualTo(StatusCode.ERROR);
    }

    @ParameterizedTest
    @EnumSource
    void aCallItsResultAndAnEventContinueTheTrace(Vendor.Answer answer) {
        traced(tracing, system -> BuyerRef.of(system, "ada").ask(new Buyer.Buy(answer)));

        assertChild("Vendor.Quote", "Buyer.Buy");
        assertChild("Buyer CallResult", "Buyer.Buy");
        assertChild("Vendor Buyer.Bought", "Buyer.Buy");
    }

    @Test
    void aRefusalInTheHandlerFailsItsSpan() {
        traced(
                tracing,
                system -> assertThatThrownBy(
                                () -> VendorRef.of(system, "ada").ask(new Vendor.Quote(Vendor.Answer.REFUSAL)))
                        .hasMessageContaining("sold out"));

        assertFailed("Vendor.Quote");
    }

    @Test
    void aRefusedCallFailsItsSpan() {
        traced(tracing, system -> BuyerRef.of(system, "ada").ask(new Buyer.Buy(Vendor.Answer.REFUSAL)));

        assertFailed("Vendor.Quote");
    }

    @Test
    void aLaterRefusalGetsAFailedChildSpan() {
        traced(tracing, system -> {
            var vendor = VendorRef.of(system, "ada");
            var _ = vendor.askAsync(new Vendor.Quote(Vendor.Answer.LATER));
            vendor.ask(new Vendor.RefuseAll());
        });

        assertChild("reply Vendor.Quote", "Vendor.Quote");
        assertFailed("reply Vendor.Quote");
    }

    @Test
    void senderSpansLieBetweenTheHandlers() {
        traced(
                tracing.withSenderSpans(),
                system -> BuyerRef.of(system, "ada").once("id").ask(new Buyer.Buy(Vendor.Answer.PRICE)));

        assertChild("Buyer.Buy", "ask Buyer.Buy");
        assertChild("send Vendor.Quote", "Buyer.Buy");
        assertChild("Vendor.Quote", "send Vendor.Quote");
    }

    @Test
    void aTimeoutFailsTheSendersSpan() {
        traced(
                tracing.withSenderSpans(),
                system -> assertThatThrownBy(
                                () -> VendorRef.of(system, "ada").ask(new Vendor.Quote(Vendor.Answer.LATER)))
                        .isInstanceOf(AskTimeoutException.class));

        assertFailed("ask Vendor.Quote");
    }

    private final class Exporter implements SpanExporter {
        @Override
        public CompletableResultCode export(Collection<SpanData> ended) {
            spans.addAll(ended);
            return flush();
        }

        @Override
        public CompletableResultCode flush() {
            return CompletableResultCode.ofSuccess();
        }

        @Override
        public CompletableResultCode shutdown() {
            return flush();
        }
    }
}
