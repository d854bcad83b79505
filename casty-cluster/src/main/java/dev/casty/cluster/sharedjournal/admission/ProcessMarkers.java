package dev.casty.cluster.sharedjournal.admission;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.casty.cluster.lease.RegisterClient;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Writes and looks up the marker registers with which processes prove that they use the same shared journal. Each
 * process writes one at startup, named after its random uid. A copy of the journal lacks the markers of processes that
 * start later, and the original lacks the markers that are written to the copy. A marker also lists the process's actor
 * classes, which tell one application from another. Runs on the loop.
 */
public final class ProcessMarkers {
    /** Starts every marker, before the names of the classes. */
    private static final String PREFIX = "\1";

    private final Supplier<List<String>> classes;

    private final long self;
    private final RegisterClient registers;
    private final LongSupplier generation;
    /** The journal generation in which this process wrote its marker; -1 before that. */
    private long writtenIn = -1;

    /** Creates the markers as seen by the process with the uid {@code self}. */
    public ProcessMarkers(
            long self, Supplier<List<String>> classes, RegisterClient registers, LongSupplier generation) {
        this.classes = classes;
        this.self = self;
        this.registers = registers;
        this.generation = generation;
    }

    private static String register(long uid) {
        return "process/" + Long.toHexString(uid);
    }

    /** Writes this process's marker unless it {@link #isWritten}. Runs {@code done} even if the write fails. */
    void write(Runnable done) {
        if (isWritten()) {
            done.run();
            return;
        }
        long current = generation.getAsLong();
        registers.change(register(self), 0, (PREFIX + String.join("\n", classes.get())).getBytes(UTF_8), register -> {
            writtenIn = register == null || register.version() == 0 ? -1 : current;
            done.run();
        });
    }

    /** Returns whether other processes can find this one's marker. A journal that loses commits may lose it too. */
    boolean isWritten() {
        return writtenIn == generation.getAsLong();
    }

    /** Reports whether the journal has the marker of a process. Reports nothing if the journal doesn't answer. */
    void find(long uid, Consumer<Boolean> found) {
        read(uid, marker -> found.accept(marker.isPresent()));
    }

    /** Like {@link #find}, but reports the classes in the marker. */
    void read(long uid, Consumer<Optional<List<String>>> found) {
        registers.read(register(uid), register -> {
            if (register != null) {
                found.accept(
                        register.version() == 0
                                ? Optional.empty()
                                : Optional.of(new String(register.value(), UTF_8)
                                        .substring(PREFIX.length())
                                        .lines()
                                        .toList()));
            }
        });
    }

    /** Returns the difference to a process with these classes, if the two have none in common. */
    Optional<String> describeOtherApplication(List<String> theirs) {
        var ours = classes.get();
        return ours.isEmpty() || theirs.isEmpty() || !Collections.disjoint(ours, theirs)
                ? Optional.empty()
                : Optional.of("has the actors " + theirs + ", and this process has " + ours);
    }
}
