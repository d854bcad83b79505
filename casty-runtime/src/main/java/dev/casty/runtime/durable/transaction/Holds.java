package dev.casty.runtime.durable.transaction;

import dev.casty.AskException;
import dev.casty.codec.Packer;
import dev.casty.codec.Surroundings;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.host.PeerChannel;
import dev.casty.runtime.actor.host.SystemHost;
import dev.casty.runtime.actor.send.SenderSystem;
import dev.casty.runtime.durable.Turn;
import dev.casty.runtime.durable.effects.ActorEffects;
import dev.casty.spi.ActorType;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The holds on the actors of one system, and the way from a coordinator to a hold on any node. Thread-safe. */
public final class Holds {
    static final String LOST = "its hold has ended, because of a timeout or because its node has lost it";

    /** A held actor can't be evicted, and its commit needs room for copies of its changes. */
    static final long MAX_HELD_BYTES = Runtime.getRuntime().maxMemory() / 4;

    /** How soon a waiting participant notices its timeout, that it has lost its state, or that the coordinator's node is dead. */
    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    final String node;
    final SenderSystem system;
    final Waits waits;

    private final @Nullable SystemHost host;
    private final Function<String, Surroundings> surroundings;
    private final Map<Key, Hold> holds = new ConcurrentHashMap<>();
    private final AtomicLong heldBytes = new AtomicLong();
    private final AtomicBoolean isCheckScheduled = new AtomicBoolean();

    /** An actor can have two holds for a moment, if one belongs to a cell that has lost its state. */
    record Key(long attempt, String path) {}

    Holds(
            String node,
            SenderSystem system,
            Waits waits,
            @Nullable SystemHost host,
            Function<String, Surroundings> surroundings) {
        this.node = node;
        this.system = system;
        this.waits = waits;
        this.host = host;
        this.surroundings = surroundings;
    }

    /**
     * Grants a hold on the actor's thread, and returns when it has ended.
     *
     * @param start starts an actor that has no instance yet, and returns whether it is running; null if it has one
     */
    public void serve(
            Turn turn, Supplier<ActorEffects> effects, @Nullable BooleanSupplier start, Ask ask, HoldRequest request) {
        var key = new Key(request.attempt.number(), turn.actor().path());
        var hold = new Hold(this, turn, effects, start, request.attempt, ask.nanosLeft());
        long bytes = turn.persistence().heapBytes();
        long others = heldBytes.getAndAdd(bytes);
        holds.put(key, hold);
        try {
            scheduleCheck();
            hold.run(ask, request.step, others == 0 || others + bytes <= MAX_HELD_BYTES);
        } finally {
            holds.remove(key, hold);
            heldBytes.addAndGet(-bytes);
        }
    }

    /** One timer serves all holds, because a timed park costs more than a step. */
    private void scheduleCheck() {
        if (!isCheckScheduled.get() && !holds.isEmpty() && isCheckScheduled.compareAndSet(false, true)) {
            system.scheduler().schedule(CHECK_NANOS, () -> {
                isCheckScheduled.set(false);
                holds.values().forEach(Hold::check);
                scheduleCheck();
            });
        }
    }

    /** Whether all entries of all actors pass through one ordered queue. In a cluster, each node has its own. */
    boolean haveOneQueue() {
        return host == null;
    }

    /** Returns the node of the transaction that holds each actor, by the actor's path. */
    public Map<String, String> coordinators() {
        var nodes = new HashMap<String, String>();
        holds.forEach((key, hold) -> nodes.put(key.path(), hold.coordinator));
        return nodes;
    }

    int count() {
        return holds.size();
    }

    StepFormat formatOf(ActorType<?, ?> type, String path) {
        return new StepFormat(type, surroundings.apply(path));
    }

    boolean isUnknownMessage(AskException failure) {
        return host != null && host.isUnknownMessage(failure);
    }

    boolean isLive(String coordinator) {
        return coordinator.equals(node) || channel().others().contains(coordinator);
    }

    /** Passes a step to a hold. The future fails with an {@link IllegalStateException} if it has ended or can't be reached. */
    CompletableFuture<Portable<StepResult>> send(String holder, Key key, Portable<Step> step) {
        if (holder.equals(node)) {
            return submit(key, step);
        }
        var request = Unpooled.buffer();
        var out = new Packer(request);
        out.packLong(key.attempt());
        out.packString(key.path());
        out.packBinary(step.bytes());
        return channel().send(holder, ByteBufUtil.getBytes(request)).thenApply(Portable::new);
    }

    /** Answers a step that another node has sent. */
    public CompletableFuture<byte[]> answer(byte[] request) {
        var in = new Unpacker(Unpooled.wrappedBuffer(request));
        return submit(new Key(in.unpackLong(), in.unpackString()), new Portable<>(in.unpackBinary()))
                .thenApply(Portable::bytes);
    }

    private CompletableFuture<Portable<StepResult>> submit(Key key, Portable<Step> step) {
        var hold = holds.get(key);
        return hold == null ? CompletableFuture.failedFuture(new IllegalStateException(LOST)) : hold.submit(step);
    }

    private PeerChannel channel() {
        return Objects.requireNonNull(host, "host").transactionChannel();
    }
}
