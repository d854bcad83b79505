package dev.casty.cluster.ownership;

import dev.casty.cluster.transport.Loop;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A warning for {@code health()} that a periodic check raises and clears, and that remembers when it was raised. */
public final class StandingWarning {
    private final Loop loop;
    private volatile @Nullable ServiceGap current;

    public StandingWarning(Loop loop) {
        this.loop = loop;
    }

    /** Raises the warning or changes its text. Runs on the loop. */
    public void raise(String text) {
        var before = current;
        current = new ServiceGap(text, before == null ? loop.nanoTime() : before.sinceNanos(), false);
    }

    public void clear() {
        current = null;
    }

    /** Thread-safe. */
    public Optional<ServiceGap> get() {
        return Optional.ofNullable(current);
    }
}
