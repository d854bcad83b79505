package dev.casty.cluster.link;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.simulated.LinkedNode;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.Primitives;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Damaged introductions, requests and responses are decoded or rejected as malformed, and cause no other failure. */
class LinkFuzzTest {
    private static final int INPUTS = Depth.scaled(20_000);

    private final AtomicInteger accepted = new AtomicInteger();
    private final AtomicInteger rejected = new AtomicInteger();

    /** Overwrites a few bytes, and sometimes truncates or extends the input. */
    private static ByteBuf damaged(SplittableRandom random, Consumer<ByteBuf> writer) {
        var valid = Unpooled.buffer();
        writer.accept(valid);
        int length = random.nextBoolean() ? valid.readableBytes() : random.nextInt(valid.readableBytes() + 10);
        var bytes = Arrays.copyOf(ByteBufUtil.getBytes(valid), length);
        for (int left = random.nextInt(4); left > 0 && length > 0; left--) {
            bytes[random.nextInt(length)] = (byte) random.nextInt();
        }
        return Unpooled.wrappedBuffer(bytes);
    }

    private void decode(Runnable decoder) {
        try {
            decoder.run();
            accepted.incrementAndGet();
        } catch (MalformedException _) {
            rejected.incrementAndGet();
        }
    }

    @Test
    void introductionsThatAreAcceptedSurviveARoundTrip() {
        var all = new Introduction(2, "zone", Set.of("main", "gpu"));
        Seeds.forEach(
                INPUTS,
                seed -> decode(() -> Introduction.read(damaged(new SplittableRandom(seed), all::write))
                        .ifPresent(read -> {
                            var written = Unpooled.buffer();
                            read.write(written);
                            assertThat(Introduction.read(written)).contains(read);
                        })));

        assertThat(accepted).hasPositiveValue();
        assertThat(rejected).hasPositiveValue();
    }

    @Test
    void requestsAndResponsesAreHandledOrRejected() {
        Seeds.forEach(INPUTS, seed -> {
            var random = new SplittableRandom(seed);
            var node = LinkedNode.first(new VirtualScheduler());
            var peer = node.another();
            var requests = node.links().requests();
            var introduction = Unpooled.buffer();
            peer.links().introductions().own().write(introduction);
            node.links().introductions().onIntroduction(peer.self(), introduction);
            for (var kind : RequestKind.values()) {
                requests.serve(kind, body -> {
                    var text = Primitives.readString(body, 10);
                    return completedFuture(out -> Primitives.writeString(out, text));
                });
            }
            var _ = requests.send(peer.self(), RequestKind.KEYS, out -> {}, in -> Primitives.readString(in, 10));
            var item = damaged(
                    random, out -> Primitives.writeString(out.writeByte(1).writeByte(1), "some text"));

            decode(
                    random.nextBoolean()
                            ? () -> requests.onRequest(node.to(peer), item)
                            : () -> requests.onResponse(node.to(peer), item));
            node.links().close();
        });

        assertThat(accepted).hasPositiveValue();
        assertThat(rejected).hasPositiveValue();
    }
}
