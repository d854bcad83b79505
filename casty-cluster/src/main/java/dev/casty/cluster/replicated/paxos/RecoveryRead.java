package dev.casty.cluster.replicated.paxos;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.replicated.paxos.PaxosMessage.ReadResult;
import dev.casty.cluster.replicated.paxos.PaxosMessage.ReadValue;
import dev.casty.cluster.storage.VoterConfig;
import dev.casty.cluster.transport.Loop;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Collects a register's accepted values from enough other voters to form a majority together with this node. The read
 * involves no voting, so a founder can use it while it doesn't trust its own journal. Runs on the loop.
 */
public final class RecoveryRead {
    private static final long RETRY_NANOS = 250_000_000;

    private final String name;
    private final Ballot ballot;
    private final long store;
    private final Supplier<VoterConfig> config;
    private final Loop loop;
    private final Proposer.Effects effects;
    private final Consumer<Collection<Register>> done;
    private final Map<Long, Register> responses = new HashMap<>();
    private VoterConfig queried = VoterConfig.NONE;
    private boolean ended;

    /**
     * Creates the read without starting it.
     *
     * @param self this node's proposer ID
     * @param store this node's storage ID, which is not queried
     * @param config supplies the latest known voter configuration
     */
    public RecoveryRead(
            String name,
            long self,
            long store,
            Supplier<VoterConfig> config,
            Loop loop,
            Proposer.Effects effects,
            Consumer<Collection<Register>> done) {
        this.name = name;
        ballot = new Ballot(0, self);
        this.store = store;
        this.config = config;
        this.loop = loop;
        this.effects = effects;
        this.done = done;
    }

    /** Sends the requests, and repeats them until enough voters have responded. */
    public void start() {
        if (ended) {
            return;
        }
        var current = config.get();
        if (!current.equals(queried)) {
            queried = current;
            responses.clear();
        }
        for (long each : current.voters()) {
            if (each != store && !responses.containsKey(each)) {
                effects.send(each, current, new ReadValue(name, ballot));
            }
        }
        completeIfEnough();
        loop.schedule(RETRY_NANOS, this::start);
    }

    public void received(long voter, ReadResult response) {
        if (response.ballot().equals(ballot) && queried.voters().contains(voter)) {
            responses.put(voter, response.register());
            completeIfEnough();
        }
    }

    private void completeIfEnough() {
        int needed = queried.majority() - (queried.voters().contains(store) ? 1 : 0);
        if (!ended && !queried.voters().isEmpty() && responses.size() >= needed) {
            ended = true;
            done.accept(responses.values());
        }
    }

    public void stop() {
        ended = true;
    }
}
