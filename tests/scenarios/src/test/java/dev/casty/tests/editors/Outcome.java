package dev.casty.tests.editors;

import static java.util.stream.Collectors.toCollection;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The result of building one module.
 *
 * @param errors the messages of all errors
 * @param generated the folder of the generated sources
 */
record Outcome(List<String> errors, Path generated, Path classes) {
    private static final Pattern FROM_CASTY = Pattern.compile("\\[CASTY-\\d+].*|cannot write a generated file.*");

    /** Which of two colliding actors gets the error depends on the order of their files. */
    private static final String COLLISION = "[CASTY-0704]";

    private static final String ABORTED = "The project was not built since the source file";

    /** Returns whether Eclipse has given up the build, and shows one error about that instead of all others. */
    boolean isAborted() {
        return errors.stream().anyMatch(each -> each.contains(ABORTED));
    }

    /** Returns the first line of each error that Casty has reported. */
    Set<String> castyErrors() {
        return errors.stream()
                .flatMap(each -> FROM_CASTY.matcher(each).results().limit(1))
                .map(each -> each.group().strip())
                .map(each -> each.startsWith(COLLISION) ? COLLISION : each)
                .collect(toCollection(TreeSet::new));
    }
}
