package dev.casty.runtime.storage.readmodel;

import dev.casty.spi.Projector;
import java.util.Collection;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The rules for a projection's emitters that every {@link LogStore} applies. */
public final class ProjectionChecks {
    private ProjectionChecks() {}

    /** A release that lacks one of the stored emitters would skip its events. */
    public static void requireEmitters(Projector projection, Collection<String> stored) {
        if (!projection.emitters().containsAll(stored)) {
            throw new IllegalStateException("the projection " + projection.name()
                    + " has been running with the emitters " + stored + ", but has only " + projection.emitters()
                    + " in this release. Run the release with all of them, or rebuild it");
        }
    }

    /** Refuses a rebuild that would lose the events of these emitters. */
    public static void requireComplete(Projector projection, Collection<String> purged) {
        if (!purged.isEmpty()) {
            throw new IllegalStateException("the projection " + projection.name()
                    + " was not rebuilt, because the retention has removed events of " + purged
                    + ". Rebuild it from the retained events if an incomplete result is acceptable");
        }
    }

    /** Warns of the events that a projection has missed: purged ones if it is new, and otherwise those of new emitters. */
    public static void warnOfMissed(
            Projector projection,
            @Nullable Collection<String> stored,
            Collection<String> purged,
            Consumer<String> warnings) {
        if (stored == null && !purged.isEmpty()) {
            warnings.accept("The new projection " + projection.name() + " lacks the events of " + purged
                    + " that the retention has removed");
        } else if (stored != null && !stored.containsAll(projection.emitters())) {
            warnings.accept("The projection " + projection.name()
                    + " has new emitters, whose earlier events it has passed. Rebuild it to include them");
        }
    }
}
