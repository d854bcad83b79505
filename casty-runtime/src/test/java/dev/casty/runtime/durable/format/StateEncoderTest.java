package dev.casty.runtime.durable.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.codec.CodecException;
import dev.casty.codec.Surroundings;
import dev.casty.runtime.dispatch.Runner;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Actors on the same worker share an encoding buffer without seeing each other's bytes. */
class StateEncoderTest {
    private final StateEncoder encoder = new StateEncoder(Surroundings.NONE);

    private static final class OneWorker extends Runner {
        static void perform(Runnable test) {
            CompletableFuture.runAsync(
                            () -> {
                                new OneWorker().bind();
                                test.run();
                            },
                            Thread::startVirtualThread)
                    .join();
        }

        @Override
        public boolean shouldYield() {
            return false;
        }
    }

    @Test
    void aCodecMayEncodeRecursively() {
        OneWorker.perform(() -> {
            encoder.encode(out -> out.packInt(9));
            var outer = encoder.encode(out -> {
                out.packInt(1);
                assertThat(encoder.encode(inner -> inner.packInt(2))).containsExactly(2);
                out.packInt(3);
            });
            assertThat(outer).containsExactly(1, 3);
        });
    }

    @Test
    void aFailedCodecLeavesNothingInTheBuffer() {
        OneWorker.perform(() -> {
            encoder.encode(out -> out.packInt(9));
            assertThatThrownBy(() -> encoder.encode(out -> {
                        out.packInt(1);
                        throw new CodecException("half of it");
                    }))
                    .isInstanceOf(CodecException.class);
            assertThat(encoder.encode(out -> out.packInt(2))).containsExactly(2);
        });
    }
}
