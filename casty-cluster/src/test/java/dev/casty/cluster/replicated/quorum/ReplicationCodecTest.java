package dev.casty.cluster.replicated.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.cluster.Consistency;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.Entry;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ReplicationCodecTest {
    private static final int RANDOM_INPUTS = Depth.scaled(200_000);
    private static final Shard SHARD = new Shard(Consistency.QUORUM, 3, 1023);
    private static final Entry ENTRY = new Entry(Entry.Kind.CHANGE, new byte[] {1, 2, 3});
    private static final ReplicaHead HEAD = new ReplicaHead(5, Long.MAX_VALUE);
    private static final List<ReplicationMessage> MESSAGES = List.of(
            new ReplicationMessage.StartRound(SHARD, 1, Integer.MAX_VALUE),
            new ReplicationMessage.Fetch(new Shard(Consistency.ALL, 7, 0), 2, "all-7:/cart"),
            new ReplicationMessage.Install(
                    SHARD, 3, 1, 9, "quorum-3:/cart", new StateChunk(true, false, HEAD, List.of(ENTRY, ENTRY))),
            new ReplicationMessage.Drop(SHARD, Long.MAX_VALUE, 1, 10, "quorum-3:/cart"),
            new ReplicationMessage.Append(SHARD, 3, 1, 11, "quorum-3:/cart", HEAD, ENTRY),
            new ReplicationMessage.Heads(
                    SHARD, 3, 1, true, List.of(new ReplicationMessage.KeyHead("quorum-3:/a", ReplicaHead.NONE))),
            new ReplicationMessage.Fetched(SHARD, 3, "quorum-3:/cart", new StateChunk(false, true, HEAD, List.of())),
            new ReplicationMessage.Ack(SHARD, 3, 2, 400),
            new ReplicationMessage.RoundFailed(SHARD, 3, 2),
            new ReplicationMessage.StaleEpoch(SHARD, 3, 4));

    private static byte[] bytes(ReplicationMessage message) {
        var out = Unpooled.buffer();
        ReplicationCodec.write(out, message);
        return ByteBufUtil.getBytes(out);
    }

    @Test
    void messagesSurviveARoundTrip() {
        for (var message : MESSAGES) {
            var in = Unpooled.wrappedBuffer(bytes(message));
            var read = ReplicationCodec.read(in);
            assertThat(in.isReadable()).isFalse();
            assertThat(bytes(read)).isEqualTo(bytes(message));
            assertThat(read).hasToString(read.toString()).isExactlyInstanceOf(message.getClass());
        }
    }

    @Test
    void corruptInputIsDecodedOrRejectedAsMalformed() {
        Seeds.forEach(RANDOM_INPUTS, seed -> {
            var random = new SplittableRandom(seed);
            var input = bytes(MESSAGES.get(random.nextInt(MESSAGES.size())));
            for (int changes = random.nextInt(4); changes >= 0; changes--) {
                input[random.nextInt(input.length)] = (byte) random.nextInt();
            }
            var in = Unpooled.wrappedBuffer(
                    input, 0, random.nextInt(2) == 0 ? input.length : random.nextInt(input.length));
            try {
                ReplicationCodec.read(in);
            } catch (MalformedException expected) {
                assertThat(expected.getMessage()).isNotBlank();
            }
        });
    }

    @Test
    void anInvalidShardIsRejected() {
        for (var hostile : new byte[][] {{1, 1, 1, 0, 0}, {1, 1, 8, 0, 0}, {1, 9, 3, 0, 0}, {1, 1, 3, 4, 0}, {1, 1}}) {
            assertThatThrownBy(() -> ReplicationCodec.read(Unpooled.wrappedBuffer(hostile)))
                    .isInstanceOf(MalformedException.class);
        }
    }

    @Test
    void keysEncodeTheConsistencyLevelAndReplicaCount() {
        var name = new ShardedName(Consistency.ALL, 5, "cart/child");
        assertThat(name.key()).isEqualTo("all-5:/cart/child");
        assertThat(ShardedName.parse(name.key())).isEqualTo(name);
        assertThat(name.root()).isEqualTo("all-5:/cart");
        assertThat(name.shard()).isEqualTo(ShardedName.parse("all-5:/cart").shard());
        for (var other : List.of("/cart", "cluster:/cart", "quorum-9:/cart", "some-3:/cart", "quorum-:/", "-3:/", "")) {
            assertThatThrownBy(() -> ShardedName.parse(other)).isInstanceOf(MalformedException.class);
        }
        for (var other : List.of("/cart", "cluster:/cart", "quorum-9:/cart", "")) {
            assertThat(ShardedName.isKey(other)).as(other).isFalse();
        }
    }
}
