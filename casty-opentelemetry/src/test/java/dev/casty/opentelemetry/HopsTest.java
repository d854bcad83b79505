package dev.casty.opentelemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.casty.ActorSystem;
import dev.casty.depth.Slow;
import dev.casty.journal.FileJournal;
import dev.casty.journal.MemoryJournal;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.sdk.trace.data.LinkData;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a trace continues through every way in which a handler can cause another message. */
@Slow
class HopsTest {
    private static final Walker.Arrive ARRIVE = new Walker.Arrive("4111");

    private final SpanRecorder recorded = new SpanRecorder();

    private ActorSystem system;

    @BeforeEach
    void start() {
        var openTelemetry = recorded.sdk;
        system = ActorSystem.builder().journal(new MemoryJournal()).build();
        // region listen
        system.listen(CastyTracing.of(openTelemetry).withLogContext());
        // endregion listen
    }

    @AfterEach
    void stop() {
        system.close();
    }

    /** Runs a step in the walker's handler, within a span named "request". */
    private void request(Walker.Step step) {
        var walker = system.actor("walker", WalkerRef.spec());
        recorded.request(() -> walker.send(new Walker.Go(step)));
    }

    private static Arguments hop(String name, Walker.Step step) {
        return argumentSet(name, step);
    }

    private static WalkerRef other(WalkerContext ctx) {
        return ctx.system().actor("other", WalkerRef.spec());
    }

    static Arguments[] hops() {
        return new Arguments[] {
            hop("send", ctx -> other(ctx).send(ARRIVE)),
            hop("ask", ctx -> other(ctx).ask(ARRIVE)),
            hop("askAsync", ctx -> other(ctx).askAsync(ARRIVE)),
            hop("deliverTo", ctx -> ctx.deliverTo(other(ctx)).send(ARRIVE)),
        };
    }

    @ParameterizedTest
    @MethodSource("hops")
    void aMessageIsAChildOfTheHandlerThatSentIt(Walker.Step step) {
        request(step);
        recorded.assertChild("Walker.Go", "request");
        recorded.assertChild("Walker.Arrive", "Walker.Go");
        assertThat(recorded.span("Walker.Arrive").getKind()).isEqualTo(SpanKind.INTERNAL);
    }

    @Test
    void aPipeToSelfCallbackAndItsMessagesContinueTheTrace() {
        request(ctx -> ctx.pipeToSelf(
                CompletableFuture.supplyAsync(() -> 1), (self, one) -> self.send(ARRIVE), (self, failure) -> {}));
        recorded.assertChild("Walker pipeToSelf", "Walker.Go");
        recorded.assertChild("Walker.Arrive", "Walker pipeToSelf");
    }

    @Test
    void aMessageHeldForTheJournalIsAChildOfItsHandler(@TempDir Path folder) {
        try (var durable = ActorSystem.builder().journal(FileJournal.at(folder)).build()) {
            durable.listen(CastyTracing.of(recorded.sdk));
            var walker = durable.actor("walker", WalkerRef.spec());
            recorded.request(() -> walker.send(new Walker.Go(ctx -> other(ctx).send(ARRIVE))));
            recorded.assertChild("Walker.Arrive", "Walker.Go");
        }
    }

    @Test
    void aStashedMessageRemainsAChildOfItsSender() {
        var tries = new AtomicInteger();
        request(ctx -> {
            if (tries.getAndIncrement() == 0) {
                ctx.stash();
            } else {
                ctx.self().send(ARRIVE);
            }
        });
        system.actor("walker", WalkerRef.spec()).ask(new Walker.Go(WalkerContext::unstashAll));
        recorded.assertChild(
                "Walker.Arrive", "Walker.Go"); // the second span of that name, which is in the trace of the first
        recorded.assertChild("Walker.Go", "request");
    }

    @Test
    void theReplyToADeliveryContinuesItsTrace() {
        request(ctx ->
                ctx.deliverTo(ctx.system().actor("guest", GuestRef.spec())).send(new Guest.Fetch()));
        recorded.assertChild("Guest.Fetch", "Walker.Go");
        recorded.assertChild("Walker.Fetched", "Walker.Go");
    }

    @Test
    void aTimerStartsANewTraceLinkedToTheSpanThatSetIt() {
        request(ctx -> ctx.schedule(Duration.ofMillis(1), ARRIVE));
        var arrived = recorded.span("Walker.Arrive");
        var started = recorded.span("Walker.Go");
        assertThat(arrived.getParentSpanContext().isValid()).isFalse();
        assertThat(arrived.getTraceId()).isNotEqualTo(started.getTraceId());
        assertThat(arrived.getLinks()).extracting(LinkData::getSpanContext).containsExactly(started.getSpanContext());
    }

    @Test
    void aReminderStartsANewTrace() {
        request(ctx -> ctx.remind("soon", Duration.ofMillis(1), ARRIVE));
        assertThat(recorded.span("Walker.Arrive").getParentSpanContext().isValid())
                .isFalse();
    }

    @Test
    void theContextDoesNotLeakIntoTheNextMessage() {
        request(ctx -> {});
        system.actor("walker", WalkerRef.spec()).ask(ARRIVE);
        assertThat(recorded.span("Walker.Arrive").getParentSpanContext().isValid())
                .isFalse();
    }
}
