package dev.casty.cluster.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorFailedException;
import dev.casty.cluster.FailureDescriber;
import dev.casty.cluster.RemoteFailure;
import dev.casty.codec.Surroundings;
import dev.casty.runtime.durable.spec.TypeIndex;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FailureAttributesTest {
    private static final TypeIndex TYPES = TypeIndex.load();
    private static final Map<String, String> STATUS = Map.of("status", "404");

    private static final class NotSerializable extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private static AskFailures describedBy(FailureDescriber describer) {
        return new AskFailures(TYPES, Surroundings.NONE, List.of(describer));
    }

    private static ByteBuf written(AskFailures failures, Throwable thrown) {
        var bytes = Unpooled.buffer();
        failures.write(bytes, failures.toPortable(new ActorFailedException("/cart failed", thrown)));
        return bytes;
    }

    private static Map<String, String> attributesOf(Throwable failure) {
        return failure instanceof RemoteFailure remote ? remote.attributes() : attributesOf(failure.getCause());
    }

    @Test
    void attributesReachAnotherNodeDirectlyAndThroughASecondActor() {
        var failures = describedBy(_ -> STATUS);
        var nested = new ActorFailedException("/stock failed", new NotSerializable());

        for (var thrown : List.of(new NotSerializable(), nested)) {
            assertThat(attributesOf(failures.read(written(failures, thrown)).toException()))
                    .isEqualTo(STATUS);
        }
    }

    @Test
    void theCallerOfAPinnedActorGetsTheAttributesOfAnyCause() {
        var failures = describedBy(_ -> STATUS);

        for (var thrown : List.of(new NotSerializable(), new IllegalStateException("serializable"))) {
            assertThat(attributesOf(failures.readAsRemoteFailure(written(failures, thrown))
                            .toException()))
                    .isEqualTo(STATUS);
        }
    }

    @Test
    void attributesAreBounded() {
        var failures = describedBy(_ ->
                IntStream.range(0, 100).boxed().collect(Collectors.toMap(String::valueOf, _ -> "x".repeat(3000))));

        assertThat(attributesOf(
                        failures.read(written(failures, new NotSerializable())).toException()))
                .hasSize(32)
                .allSatisfy((key, value) -> assertThat(value).hasSize(2000));
    }

    @Test
    void aDescriberThatThrowsDoesNotLoseTheFailure() {
        var failures = describedBy(_ -> {
            throw new IllegalStateException("bug");
        });

        assertThat(failures.read(written(failures, new NotSerializable())).toException())
                .cause()
                .hasMessageContaining("NotSerializable");
    }
}
