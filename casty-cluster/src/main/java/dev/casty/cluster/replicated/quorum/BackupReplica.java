package dev.casty.cluster.replicated.quorum;

import dev.casty.cluster.replicated.quorum.ReplicationMessage.Ack;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Append;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Drop;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Fetch;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Fetched;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Heads;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Install;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.KeyHead;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Request;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.RoundFailed;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.StaleEpoch;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.StartRound;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Write;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.wire.MalformedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The backup role in primary-backup replication: applies the writes of each shard's newest primary to the local store,
 * and rejects older epochs. Runs on the loop.
 */
public final class BackupReplica {
    /** The maximum number of heads per message. */
    private static final int MAX_HEADS_PER_PAGE = 500;

    private final ReplicaStore store;
    private final Map<Shard, Round> rounds = new HashMap<>();

    /** A primary's current stream of writes, which are applied in order until there is a gap or a failure. */
    private static final class Round {
        private final long epoch;
        private final int number;
        private long lastIndex;
        private boolean failed;

        Round(long epoch, int number) {
            this.epoch = epoch;
            this.number = number;
        }

        boolean matches(long ofEpoch, int roundNumber) {
            return epoch == ofEpoch && number == roundNumber;
        }
    }

    public BackupReplica(ReplicaStore store) {
        this.store = store;
    }

    /**
     * Handles a request.
     *
     * @param reply gets the responses, possibly after this method has returned
     */
    public void received(Request request, Consumer<ReplicationMessage> reply) {
        long newest = store.epoch(request.shard());
        if (request.epoch() < newest) {
            reply.accept(new StaleEpoch(request.shard(), request.epoch(), newest));
            return;
        }
        switch (request) {
            case StartRound start -> startRound(start, reply);
            case Fetch fetch -> store.read(fetch.key(), state -> sendState(fetch, state, reply));
            case Write write -> apply(write, reply);
        }
    }

    private void startRound(StartRound start, Consumer<ReplicationMessage> reply) {
        var known = rounds.get(start.shard());
        if (known != null && known.epoch == start.epoch() && known.number >= start.round()) {
            return; // A delayed or duplicate request.
        }
        var round = new Round(start.epoch(), start.round());
        rounds.put(start.shard(), round);
        store.promise(start.shard(), start.epoch(), durable -> {
            if (durable && rounds.get(start.shard()) == round && store.epoch(start.shard()) == start.epoch()) {
                sendHeads(start, reply);
            }
        });
    }

    private void sendHeads(StartRound start, Consumer<ReplicationMessage> reply) {
        var page = new ArrayList<KeyHead>();
        store.heads(start.shard()).forEach((key, head) -> {
            if (page.size() == MAX_HEADS_PER_PAGE) {
                reply.accept(new Heads(start.shard(), start.epoch(), start.round(), false, List.copyOf(page)));
                page.clear();
            }
            page.add(new KeyHead(key, head));
        });
        reply.accept(new Heads(start.shard(), start.epoch(), start.round(), true, List.copyOf(page)));
    }

    private static void sendState(Fetch fetch, ReplicaState state, Consumer<ReplicationMessage> reply) {
        state.chunks().forEach(chunk -> reply.accept(new Fetched(fetch.shard(), fetch.epoch(), fetch.key(), chunk)));
    }

    private void apply(Write write, Consumer<ReplicationMessage> reply) {
        if (!ShardedName.parse(write.key()).shard().equals(write.shard())) {
            throw new MalformedException(write.key() + " does not belong to shard " + write.shard());
        }
        var round = rounds.get(write.shard());
        if (round == null || !round.matches(write.epoch(), write.round()) || round.failed) {
            reply.accept(new RoundFailed(write.shard(), write.epoch(), write.round()));
            return;
        }
        if (write.index() <= round.lastIndex) {
            return;
        }
        if (write.index() != round.lastIndex + 1 || !follows(write)) {
            failRound(round, write, reply);
            return;
        }
        round.lastIndex = write.index();
        write(write, durable -> {
            if (!durable) {
                failRound(round, write, reply);
            } else if (!round.failed) {
                reply.accept(new Ack(write.shard(), write.epoch(), write.round(), write.index()));
            }
        });
    }

    private boolean follows(Write write) {
        return !(write instanceof Append append)
                || append.head().sequence()
                        == store.head(append.shard(), append.key()).sequence() + 1;
    }

    private static void failRound(Round round, Write write, Consumer<ReplicationMessage> reply) {
        round.failed = true;
        reply.accept(new RoundFailed(write.shard(), write.epoch(), write.round()));
    }

    private void write(Write write, WriteCallback written) {
        switch (write) {
            case Install install -> store.install(install.shard(), install.key(), install.chunk(), written);
            case Drop drop -> store.drop(drop.shard(), drop.key(), written);
            case Append append -> store.append(append.shard(), append.key(), append.head(), append.entry(), written);
        }
    }
}
