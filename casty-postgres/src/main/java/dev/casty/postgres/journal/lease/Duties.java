package dev.casty.postgres.journal.lease;

import dev.casty.runtime.durable.spec.Release;
import dev.casty.runtime.storage.tenure.OtherInstances;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Assigns the background work of each actor class to one of several running instances: the newest that has the class, lacks none of its saga
 * steps, and has started background work. All instances derive the same result from the writer table. Thread-safe.
 */
public final class Duties implements OtherInstances {
    private final Member self;
    private final List<Member> others;
    private final Set<Long> summoned;

    /** Newest first. */
    private final List<Member> candidates;

    private final boolean areSplit;

    /**
     * An instance.
     *
     * @param rank greater for a newer instance, and 1 during a shutdown; 0 until it has started background work
     */
    record Member(long id, long rank, Release release) {}

    /** {@code summoned} collects the ids of the instances that should get the lease. */
    Duties(Member self, List<Member> others, Set<Long> summoned) {
        this.self = self;
        this.others = others;
        this.summoned = summoned;
        // Until it starts background work, an instance sends what its own handlers deliver, which an older release may
        // not know.
        candidates = Stream.concat(Stream.of(self), others.stream().filter(each -> self.rank() > 0 && each.rank() > 0))
                .sorted(Comparator.comparingLong(Member::rank)
                        .thenComparingLong(Member::id)
                        .reversed())
                .toList();
        areSplit = candidates.stream()
                .flatMap(each -> each.release().lines().stream())
                .anyMatch(each -> choose(each) != newest());
    }

    private long newest() {
        return candidates.getFirst().id();
    }

    boolean isNewest() {
        return newest() == self.id();
    }

    private long choose(String actorClass) {
        return candidates.stream()
                .filter(each -> each.release().has(actorClass))
                .filter(each -> candidates.stream()
                        .noneMatch(other -> each.release().lacksStepsOf(other.release(), actorClass)))
                .mapToLong(Member::id)
                .findFirst()
                .orElse(newest());
    }

    private long inChargeOf(String actorClass) {
        return areSplit ? choose(actorClass) : newest();
    }

    @Override
    public boolean areSplit() {
        return areSplit;
    }

    @Override
    public boolean areInChargeOf(String actorClass) {
        return inChargeOf(actorClass) != self.id();
    }

    @Override
    public boolean summonFor(String actorClass) {
        long id = inChargeOf(actorClass);
        if (id != self.id()) {
            summoned.add(id);
        }
        return id != self.id();
    }

    @Override
    public List<Release> releases() {
        return others.stream().map(Member::release).toList();
    }
}
