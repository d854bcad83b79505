package dev.casty.opentelemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.DevelopmentCluster;
import dev.casty.depth.Slow;
import io.opentelemetry.api.trace.SpanKind;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests that a trace continues on another node. */
@Slow
class RemoteTraceTest {
    @Test
    void aMessageFromAnotherNodeIsAChildOfItsSender() {
        var recorded = new SpanRecorder();
        try (var cluster = DevelopmentCluster.start(2, RemoteTraceTest::withGenerousTimeouts)) {
            // Activate the actor here first, or the other node's lookup might activate it there.
            cluster.node(1)
                    .actor("guest", GuestRef.spec().scope(ClusterScope.cluster().onThisNode()))
                    .ask(new Guest.Knock());
            cluster.node(0).listen(CastyTracing.of(recorded.sdk));
            cluster.node(1).listen(CastyTracing.of(recorded.sdk));
            var guest = cluster.node(0).actor("guest", GuestRef.spec().scope(ClusterScope.cluster()));
            recorded.request(() -> {
                guest.send(new Guest.Enter());
                guest.ask(new Guest.Knock());
            });
            var walker = cluster.node(0).actor("walker", WalkerRef.spec());
            walker.send(new Walker.Go(ctx -> ctx.deliverTo(guest).send(new Guest.Stay())));
            recorded.assertChild("Guest.Stay", "Walker.Go");
        }
        recorded.assertChild("Guest.Enter", "request");
        recorded.assertChild("Guest.Knock", "request");
        assertThat(recorded.span("Guest.Enter").getKind()).isEqualTo(SpanKind.CONSUMER);
        assertThat(recorded.span("Guest.Stay").getKind()).isEqualTo(SpanKind.CONSUMER);
        assertThat(recorded.span("Guest.Knock").getKind()).isEqualTo(SpanKind.SERVER);
    }

    /** Generous timeouts for a busy machine. */
    private static ClusterConfig.Builder withGenerousTimeouts(ClusterConfig.Builder config) {
        return config.lease(Duration.ofSeconds(15))
                .quorumTimeout(Duration.ofSeconds(30))
                .suspicionMultiplier(50)
                .askTimeout(Duration.ofMinutes(1));
    }
}
