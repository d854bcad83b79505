package dev.casty.inspect;

import dev.casty.Health;
import java.time.Instant;
import java.util.List;

/**
 * An overview of an actor system.
 *
 * @param name the system's name, or the node's address in a cluster
 * @param time the wall-clock time at which the report was taken
 * @param health the system's readiness and liveness
 * @param classes the statistics for each actor class, starting with the class that has the most actors
 * @param durable whether the system has a journal
 * @since 0.1.0
 */
public record SystemReport(String name, Instant time, Health health, List<ClassReport> classes, boolean durable) {
    public SystemReport {
        classes = List.copyOf(classes);
    }

    /** Returns the total number of actors of all classes. */
    public long actors() {
        return classes.stream().mapToLong(ClassReport::actors).sum();
    }

    /**
     * The statistics for one actor class.
     *
     * @param name the class name, such as {@code "Cart"}
     * @param actors the number of actors
     * @param waiting the total number of queued messages, counting at most {@value ActorSummary#MOST_COUNTED} per
     *     mailbox
     * @param troubled the number of actors that have failed and not yet recovered
     */
    public record ClassReport(String name, long actors, long waiting, long troubled) {}
}
