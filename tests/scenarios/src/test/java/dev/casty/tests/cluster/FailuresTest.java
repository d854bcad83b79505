package dev.casty.tests.cluster;

import static dev.casty.tests.patience.SimulatedClusters.nodes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.casty.ActorFailedException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.RemoteFailure;
import dev.casty.testkit.ClusterSimulation;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The exceptions that local and remote callers see when a clustered actor fails. */
class FailuresTest {
    /** Also covers asynchronous asks, and failures reported through {@code ReplyTo}. */
    private static void assertEveryCallerSees(Till.Way way, Consumer<Throwable> expectation) {
        ClusterSimulation.run(1, 2, cluster -> {
            var tills = nodes(cluster).stream()
                    .map(node -> node.actor("till", TillRef.spec().scope(ClusterScope.cluster())))
                    .toList();
            var asks = List.<BiConsumer<TillRef, Till.Way>>of(
                    (till, each) -> till.ask(new Till.Throw(each)),
                    (till, each) -> till.ask(new Till.Fail(each)),
                    (till, each) -> {
                        var failure = cluster.await(
                                till.askAsync(new Till.Throw(each)).handle((reply, failed) -> failed));
                        throw (RuntimeException) failure;
                    });
            assertThat(tills.stream().flatMap(till -> asks.stream().map(ask -> cause(() -> ask.accept(till, way)))))
                    .hasSize(6)
                    .allSatisfy(expectation);
        });
    }

    private static Throwable cause(Runnable ask) {
        return catchThrowableOfType(ActorFailedException.class, ask::run).getCause();
    }

    @Test
    void aJdkExceptionKeepsItsClass() {
        assertEveryCallerSees(
                Till.Way.JDK,
                cause -> assertThat(cause)
                        .isExactlyInstanceOf(IllegalStateException.class)
                        .hasMessage("declined"));
    }

    @Test
    void anExceptionIsRebuiltFromItsConstructor() {
        assertEveryCallerSees(
                Till.Way.RECORD_LIKE,
                cause -> assertThat(cause)
                        .hasMessage("ada lacks 3")
                        .isInstanceOfSatisfying(Till.Overdrawn.class, it -> {
                            assertThat(it.account()).isEqualTo("ada");
                            assertThat(it.missing()).isEqualTo(3);
                        }));
    }

    @Test
    void anExceptionKeepsItsCause() {
        assertEveryCallerSees(
                Till.Way.WITH_CAUSE,
                cause -> assertThat(cause)
                        .isExactlyInstanceOf(Till.Offline.class)
                        .hasMessage("no line")
                        .cause()
                        .isExactlyInstanceOf(IOException.class)
                        .hasMessage("cut"));
    }

    @Test
    void anExceptionIsRebuiltByItsCodec() {
        assertEveryCallerSees(Till.Way.BY_CODEC, cause -> assertThat(cause).isExactlyInstanceOf(Till.Jammed.class));
    }

    @Test
    void anExceptionThatCannotBeRebuiltIsReportedByClassName() {
        Stream.of(Till.Way.OTHER_MESSAGE, Till.Way.HIDDEN_FIELD)
                .forEach(way -> assertEveryCallerSees(
                        way,
                        cause -> assertThat(cause)
                                .isInstanceOfSatisfying(
                                        RemoteFailure.class,
                                        named -> assertThat(named.className())
                                                .isEqualTo(
                                                        way == Till.Way.OTHER_MESSAGE
                                                                ? Till.Polite.class.getName()
                                                                : Till.Secretive.class.getName()))));
    }

    @Test
    void anActorWithoutAScopeReportsTheOriginalException() {
        ClusterSimulation.run(1, 2, cluster -> {
            var till = cluster.node(0).actor(TillRef.spec());
            assertThat(cause(() -> till.ask(new Till.Throw(Till.Way.HIDDEN_FIELD))))
                    .isExactlyInstanceOf(Till.Secretive.class);
        });
    }
}
