package dev.casty.cluster.authority.register;

import dev.casty.cluster.authority.register.RegisterMessage.AskNames;
import dev.casty.cluster.authority.register.RegisterMessage.Names;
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
final class Survey {
    private static final long RETRY_NANOS = 250_000_000;
    /** Sorts after all register names. */
    private static final String LAST_NAME = "~";

    private final Charter charter;
    private final Charter under;
    private final Ballot ballot;
    private final Loop loop;
    private final RegisterAuthority.Effects effects;
    private final Consumer<@Nullable SortedSet<String>> done;
    /** The last name received from each voter. */
    private final Map<Long, String> reached = new HashMap<>();

    private final Set<Long> complete = new HashSet<>();
    private final SortedSet<String> names = new TreeSet<>();
    private boolean ended;

    /**
     * Creates the scan without starting it.
     *
     * @param charter the voters to query
     * @param under the configuration to send with the requests: the same or its predecessor
     * @param ballot identifies the scan
     * @param done receives the names, or null if too few voters respond in time
     */
    Survey(
            Charter charter,
            Charter under,
            Ballot ballot,
            Loop loop,
            RegisterAuthority.Effects effects,
            Consumer<@Nullable SortedSet<String>> done) {
        this.charter = charter;
        this.under = under;
        this.ballot = ballot;
        this.loop = loop;
        this.effects = effects;
        this.done = done;
    }

    /** Starts a scan of all names. */
    void begin(long patienceNanos) {
        begin("", patienceNanos);
    }

    /** Starts an empty scan, which only proves that a majority is voting. */
    void callRoll(long patienceNanos) {
        begin(LAST_NAME, patienceNanos);
    }

    private void begin(String after, long patienceNanos) {
        charter.stores().forEach(each -> reached.put(each, after));
        ask(loop.nanoTime() + patienceNanos);
    }

    private void ask(long deadline) {
        if (ended) {
            return;
        }
        if (loop.nanoTime() - deadline > 0) {
            end(null);
            return;
        }
        charter.stores().stream().filter(each -> !complete.contains(each)).forEach(this::ask);
        loop.schedule(RETRY_NANOS, () -> ask(deadline));
    }

    private void ask(Long founder) {
        effects.send(founder, under, new AskNames(reached.getOrDefault(founder, ""), ballot));
    }

    void received(long founder, Names told) {
        if (ended || !told.ballot().equals(ballot) || !told.name().equals(reached.get(founder))) {
            return;
        }
        names.addAll(told.names());
        if (!told.last()) {
            reached.put(founder, told.names().getLast());
            ask(Long.valueOf(founder));
        } else if (complete.add(founder) && complete.size() == charter.majority()) {
            end(names);
        }
    }

    private void end(@Nullable SortedSet<String> found) {
        ended = true;
        done.accept(found);
    }
}
