package dev.casty.inspect;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The condition of one node.
 *
 * @param node the node's address, or the system's name outside a cluster
 * @param answered whether the node has answered. If not, {@code problems} has the reason and the rest is empty
 * @param version its version of Casty; empty if unknown
 * @param uptime the time since it started
 * @param lease the time left on its lease; zero if that has expired, and null if the node takes none
 * @param journal the {@linkplain dev.casty.journal.OpenJournal#kind kind} of its journal; empty if it has none
 * @param sharedJournal whether all nodes use that journal, and therefore report the same actors
 * @param storedActors the number of actors with a state, replica or tombstone in that journal. It is an estimate above
 *     10,000, and -1 if the journal doesn't respond
 * @param problems the reasons in its {@link dev.casty.Health}, such as a stalled journal
 * @since 0.1.0
 */
public record NodeReport(
        String node,
        boolean answered,
        String version,
        Duration uptime,
        @Nullable Duration lease,
        String journal,
        boolean sharedJournal,
        long storedActors,
        List<String> problems) {
    public NodeReport {
        problems = List.copyOf(problems);
    }
}
