package dev.casty.cluster.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.wire.MalformedException;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class VoterConfigTest {
    private static final VoterConfig FIRST = VoterConfig.of(List.of(1L, 2L, 3L));

    @Test
    void aSuccessorDiffersByExactlyOneVoter() {
        assertThat(FIRST.without(2).isSuccessorOf(FIRST)).isTrue();
        assertThat(FIRST.with(4).isSuccessorOf(FIRST)).isTrue();
        assertThat(FIRST.without(2).with(4).isSuccessorOf(FIRST)).isFalse();
        assertThat(new VoterConfig(1, FIRST.initialVoters(), 3, List.of(1L, 2L, 4L)).isSuccessorOf(FIRST))
                .as("one voter swapped for another")
                .isFalse();
        assertThat(VoterConfig.of(List.of(1L)).without(1).isSuccessorOf(VoterConfig.of(List.of(1L))))
                .as("no voters")
                .isFalse();
    }

    @Test
    void addingAVoterOrRemovingANonVoterChangesNothing() {
        assertThat(FIRST.with(2)).isEqualTo(FIRST);
        assertThat(FIRST.without(4)).isEqualTo(FIRST);
    }

    @Test
    void corruptInputIsDecodedOrRejectedAsMalformed() {
        var config = FIRST.without(2).with(Long.MIN_VALUE);
        var bytes = Unpooled.buffer();
        config.write(bytes);
        var whole = ByteBufUtil.getBytes(bytes);
        assertThat(VoterConfig.read(Unpooled.wrappedBuffer(whole))).isEqualTo(config);
        Seeds.forEach(Depth.scaled(100_000), seed -> {
            var random = new SplittableRandom(seed);
            var input = whole.clone();
            input[random.nextInt(input.length)] = (byte) random.nextInt();
            try {
                VoterConfig.read(Unpooled.wrappedBuffer(input, 0, random.nextInt(input.length + 1)));
            } catch (MalformedException expected) {
                assertThat(expected.getMessage()).isNotBlank();
            }
        });
    }
}
