package dev.casty.cluster.authority.register;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.wire.MalformedException;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class CharterTest {
    private static final Charter FIRST = Charter.of(List.of(1L, 2L, 3L));

    @Test
    void aSuccessorDiffersByExactlyOneVoter() {
        assertThat(FIRST.without(2).mayFollow(FIRST)).isTrue();
        assertThat(FIRST.with(4).mayFollow(FIRST)).isTrue();
        assertThat(FIRST.without(2).with(4).mayFollow(FIRST)).isFalse();
        assertThat(new Charter(1, FIRST.first(), 3, List.of(1L, 2L, 4L)).mayFollow(FIRST))
                .as("one voter swapped for another")
                .isFalse();
        assertThat(Charter.of(List.of(1L)).without(1).mayFollow(Charter.of(List.of(1L))))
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
        var charter = FIRST.without(2).with(Long.MIN_VALUE);
        var bytes = Unpooled.buffer();
        charter.write(bytes);
        var whole = ByteBufUtil.getBytes(bytes);
        assertThat(Charter.read(Unpooled.wrappedBuffer(whole))).isEqualTo(charter);
        Seeds.forEach(Depth.scaled(100_000), seed -> {
            var chance = new SplittableRandom(seed);
            var input = whole.clone();
            input[chance.nextInt(input.length)] = (byte) chance.nextInt();
            try {
                Charter.read(Unpooled.wrappedBuffer(input, 0, chance.nextInt(input.length + 1)));
            } catch (MalformedException expected) {
                assertThat(expected.getMessage()).isNotBlank();
            }
        });
    }
}
