package dev.casty.cluster.authority.register;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.authority.register.RegisterMessage.Recall;
import dev.casty.cluster.authority.register.RegisterMessage.Recalled;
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
public final class Recollection {
    private static final long RETRY_NANOS = 250_000_000;

    private final String name;
    private final Ballot ballot;
    private final long store;
    private final Supplier<Charter> charter;
    private final Loop loop;
    private final RegisterAuthority.Effects effects;
    private final Consumer<Collection<Register>> done;
    private final Map<Long, Register> heard = new HashMap<>();
    private Charter asked = Charter.NONE;
    private boolean ended;

    /**
     * Creates the read without starting it.
     *
     * @param self this node's proposer ID
     * @param store this node's storage ID, which is not queried
     * @param charter supplies the latest known voter configuration
     */
    public Recollection(
            String name,
            long self,
            long store,
            Supplier<Charter> charter,
            Loop loop,
            RegisterAuthority.Effects effects,
            Consumer<Collection<Register>> done) {
        this.name = name;
        ballot = new Ballot(0, self);
        this.store = store;
        this.charter = charter;
        this.loop = loop;
        this.effects = effects;
        this.done = done;
    }

    /** Sends the requests, and repeats them until enough voters have responded. */
    public void begin() {
        if (ended) {
            return;
        }
        var now = charter.get();
        if (!now.equals(asked)) {
            asked = now;
            heard.clear();
        }
        for (long each : now.stores()) {
            if (each != store && !heard.containsKey(each)) {
                effects.send(each, now, new Recall(name, ballot));
            }
        }
        consider();
        loop.schedule(RETRY_NANOS, this::begin);
    }

    public void received(long founder, Recalled told) {
        if (told.ballot().equals(ballot) && asked.stores().contains(founder)) {
            heard.put(founder, told.register());
            consider();
        }
    }

    private void consider() {
        int needed = asked.majority() - (asked.stores().contains(store) ? 1 : 0);
        if (!ended && !asked.stores().isEmpty() && heard.size() >= needed) {
            ended = true;
            done.accept(heard.values());
        }
    }

    public void stop() {
        ended = true;
    }
}
