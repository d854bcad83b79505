package dev.casty.cluster.replicated.paxos;

import dev.casty.cluster.replicated.paxos.PaxosMessage.ListNames;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Names;
import dev.casty.cluster.storage.VoterConfig;
import dev.casty.cluster.transport.Loop;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects the names of all registers from a majority of the voters. Acceptors that don't vote don't respond. Runs on
 * the loop.
 */
final class RegisterScan {
    private static final long RETRY_NANOS = 250_000_000;
    /** Sorts after all register names. */
    private static final String LAST_NAME = "~";

    private final VoterConfig config;
    private final VoterConfig requestConfig;
    private final Ballot ballot;
    private final Loop loop;
    private final Proposer.Effects effects;
    private final Consumer<@Nullable SortedSet<String>> done;
    /** The last name received from each voter. */
    private final Map<Long, String> cursors = new HashMap<>();

    private final Set<Long> complete = new HashSet<>();
    private final SortedSet<String> names = new TreeSet<>();
    private boolean ended;

    /**
     * Creates the scan without starting it.
     *
     * @param config the voters to query
     * @param requestConfig the configuration to send with the requests: the same or its predecessor
     * @param ballot identifies the scan
     * @param done receives the names, or null if too few voters respond in time
     */
    RegisterScan(
            VoterConfig config,
            VoterConfig requestConfig,
            Ballot ballot,
            Loop loop,
            Proposer.Effects effects,
            Consumer<@Nullable SortedSet<String>> done) {
        this.config = config;
        this.requestConfig = requestConfig;
        this.ballot = ballot;
        this.loop = loop;
        this.effects = effects;
        this.done = done;
    }

    /** Starts a scan of all names. */
    void start(long timeoutNanos) {
        start("", timeoutNanos);
    }

    /** Starts an empty scan, which only proves that a majority is voting. */
    void checkQuorum(long timeoutNanos) {
        start(LAST_NAME, timeoutNanos);
    }

    private void start(String after, long timeoutNanos) {
        config.voters().forEach(each -> cursors.put(each, after));
        query(loop.nanoTime() + timeoutNanos);
    }

    private void query(long deadline) {
        if (ended) {
            return;
        }
        if (loop.nanoTime() - deadline > 0) {
            end(null);
            return;
        }
        config.voters().stream().filter(each -> !complete.contains(each)).forEach(this::query);
        loop.schedule(RETRY_NANOS, () -> query(deadline));
    }

    private void query(Long voter) {
        effects.send(voter, requestConfig, new ListNames(cursors.getOrDefault(voter, ""), ballot));
    }

    void received(long voter, Names page) {
        if (ended || !page.ballot().equals(ballot) || !page.name().equals(cursors.get(voter))) {
            return;
        }
        names.addAll(page.names());
        if (!page.last()) {
            cursors.put(voter, page.names().getLast());
            query(Long.valueOf(voter));
        } else if (complete.add(voter) && complete.size() == config.majority()) {
            end(names);
        }
    }

    private void end(@Nullable SortedSet<String> found) {
        ended = true;
        done.accept(found);
    }
}
