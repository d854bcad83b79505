package dev.casty.cluster.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.codec.Codec;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.PendingAsk;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PendingAsksTest {
    private static final Peer PEER = new Peer(new NodeAddress("127.0.0.1", 7100), 1);
    private static final Peer OTHER = new Peer(new NodeAddress("127.0.0.1", 7101), 2);
    private static final ActorAddress TO = new ActorAddress.Exported(1);
    private static final EventBus EVENTS = new EventBus("test", System::nanoTime, Runnable::run);

    private final PendingAsks pending = new PendingAsks();

    private static final class TestAsk extends Ask {
        TestAsk() {
            super("?", new Asked());
        }

        @Override
        protected EventBus events() {
            return EVENTS;
        }

        @Override
        public long nanosLeft() {
            return isDone() ? 0 : 1;
        }

        @Override
        protected void onOutcome(@Nullable Listener listener) {}
    }

    private static final class Asked implements ActorEndpoint {
        @Override
        public String path() {
            return "/asked";
        }

        @Override
        public void deliver(Object element) {}

        @Override
        public void deadLetter(Object message, String reason) {}
    }

    private static final class NoCodec implements Codec<Object> {
        @Override
        public void write(Packer out, Object value) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Object read(Unpacker in) {
            throw new UnsupportedOperationException();
        }
    }

    private @Nullable PendingAsk askOf(long number) {
        var entry = pending.entry(number);
        return entry == null ? null : entry.ask();
    }

    private long add(Ask ask, Peer peer) {
        return pending.add(ask, peer, TO, new NoCodec());
    }

    @Test
    void anAskIsRemovedOnceAndOnlyByItsPeer() {
        var ask = new TestAsk();
        long number = add(ask, PEER);
        assertThat(askOf(number)).isSameAs(ask);
        assertThat(pending.remove(number, OTHER)).isNull();
        assertThat(pending.remove(number + 1024, PEER)).isNull();
        var entry = pending.remove(number, PEER);
        assertThat(entry).isNotNull();
        assertThat(pending.remove(number, PEER)).isNull();
        assertThat(askOf(number)).isNull();
    }

    @Test
    void allAsksAreFoundAfterTheTableGrows() {
        var random = new SplittableRandom(3);
        var waiting = new HashMap<Long, Ask>();
        var numbers = new ArrayList<Long>();
        for (int i = 0; i < 10_000; i++) {
            var ask = new TestAsk();
            long number = add(ask, PEER);
            assertThat(waiting.put(number, ask)).isNull();
            numbers.add(number);
            if (random.nextInt(3) == 0) {
                long gone = numbers.remove(random.nextInt(numbers.size()));
                assertThat(pending.remove(gone, PEER)).isNotNull();
                waiting.remove(gone);
            }
        }
        waiting.forEach((number, ask) -> assertThat(askOf(number)).isSameAs(ask));
        assertThat(pending.removeAllOf(OTHER)).isEmpty();
        // AssertJ's order-insensitive comparison would take quadratic time.
        var removed = pending.removeAllOf(PEER);
        assertThat(removed).hasSameSizeAs(waiting.values());
        assertThat(new HashSet<>(removed).containsAll(waiting.values())).isTrue();
        assertThat(pending.removeAllOf(PEER)).isEmpty();
    }

    @Test
    void theSlotOfACompletedAskIsReused() {
        var first = new TestAsk();
        long number = add(first, PEER);
        first.complete("!");
        for (int i = 0; i < 2_000; i++) {
            var ask = new TestAsk();
            add(ask, PEER);
            ask.complete("!");
        }
        assertThat(askOf(number)).isNull();
        assertThat(pending.removeAllOf(PEER)).isEmpty();
    }

    @Test
    void aForgottenAskIsRemoved() {
        long number = add(new TestAsk(), PEER);
        pending.forget(number);
        pending.forget(number);
        assertThat(pending.entry(number)).isNull();
    }

    @Test
    void concurrentAddsAndRemovesLoseNothing() throws InterruptedException {
        var added = new ConcurrentLinkedQueue<Long>();
        var removed = new ConcurrentHashMap<Long, Boolean>();
        int each = 40_000;
        var threads = new ArrayList<Thread>();
        for (int i = 0; i < 2; i++) {
            threads.add(Thread.ofPlatform().start(() -> {
                for (int n = 0; n < each; n++) {
                    added.add(add(new TestAsk(), PEER));
                }
            }));
            threads.add(Thread.ofPlatform().start(() -> {
                for (int taken = 0; taken < each / 2; ) {
                    var number = added.poll();
                    if (number != null && pending.remove(number, PEER) != null) {
                        removed.put(number, true);
                        taken++;
                    }
                }
            }));
        }
        for (var thread : threads) {
            thread.join();
        }
        assertThat(removed).hasSize(each);
        List<PendingAsk> rest = pending.removeAllOf(PEER);
        assertThat(rest).hasSize(each);
        assertThat(IntStream.range(0, each).filter(i -> rest.get(i).isDone())).isEmpty();
    }
}
