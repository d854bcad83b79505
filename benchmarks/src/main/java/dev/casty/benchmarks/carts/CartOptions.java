package dev.casty.benchmarks.carts;

import dev.casty.benchmarks.subject.Subject;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The command-line options of the cart benchmarks.
 *
 * @param subjects the selected subjects, or none for the benchmark's defaults
 * @param loads the selected loads, or none for the benchmark's defaults
 * @param quick whether to run just long enough to see that everything works
 * @param disk a folder on the disk for file journals
 * @param postgres a JDBC URL, or null for a temporary server
 * @param classes a compiled checkout whose Casty modules are measured instead of this one's, or null
 * @param aot whether each subject starts from an AOT cache, which a training run creates
 */
public record CartOptions(
        List<Subject> subjects,
        List<CartLoad> loads,
        boolean quick,
        Path disk,
        @Nullable String postgres,
        @Nullable Path classes,
        boolean aot) {
    private static final int RUNS = 3;

    /** Returns how often each subject is measured under each load. */
    public int runs() {
        return quick ? 1 : RUNS;
    }
}
