package dev.casty.processor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.annotation.processing.Filer;
import javax.tools.StandardLocation;

/**
 * Undoes a schema update if a command-line run of the Eclipse compiler fails. ECJ has no listener for the outcome, but
 * it writes class files only for the sources without errors, and its process ends with the compilation.
 *
 * <p>The update is made first and undone in a shutdown hook, because ECJ closes the processor's class loader before it
 * exits. The hook must therefore use no class of the processor that hasn't been loaded.
 */
final class EclipseOutcome {
    private static final String MAIN = "org.eclipse.jdt.internal.compiler.batch.Main";

    /** The class file of each source, with its modification time before this compilation. */
    private final Map<Path, Optional<FileTime>> classFiles = new HashMap<>();

    private EclipseOutcome(Path classOutput, Collection<String> sources) {
        for (var each : sources) {
            var file = classOutput.resolve(each.replace('.', '/') + ".class");
            classFiles.put(file, modified(file));
        }
    }

    /**
     * Returns empty unless ECJ is the main program. Inside a build tool or an IDE, the process outlives the compilation.
     *
     * @param sources the names of the top-level classes, including generated ones
     */
    static Optional<EclipseOutcome> of(Filer filer, Collection<String> sources) {
        return isMainProgram() ? classOutput(filer).map(each -> new EclipseOutcome(each, sources)) : Optional.empty();
    }

    /** ECJ reveals the folder only through a resource. One that is never opened leaves no file. */
    private static Optional<Path> classOutput(Filer filer) {
        try {
            var resource = filer.createResource(StandardLocation.CLASS_OUTPUT, "", "casty-output");
            return Optional.ofNullable(Path.of(resource.toUri()).getParent());
        } catch (IOException | IllegalArgumentException hidden) {
            return Optional.empty();
        }
    }

    private static boolean isMainProgram() {
        return StackWalker.getInstance()
                .walk(frames -> frames.reduce((callee, caller) -> caller))
                .filter(each ->
                        each.getClassName().equals(MAIN) && each.getMethodName().equals("main"))
                .isPresent();
    }

    /** Restores the text of a file after a failure, unless another compilation has changed it since. */
    void restoreOnFailure(Path file, String before, String after) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            try {
                if (hasFailed() && Files.readString(file).equals(after)) {
                    Files.writeString(file, before);
                }
            } catch (IOException e) {
                throw new UncheckedIOException("the build has failed, but " + file + " was updated. Revert it", e);
            }
        }));
    }

    /** A run that writes no class file at all may have had {@code -proc:only}. */
    private boolean hasFailed() {
        long written = classFiles.entrySet().stream()
                .filter(each -> !modified(each.getKey()).equals(each.getValue()))
                .count();
        return written > 0 && written < classFiles.size();
    }

    private static Optional<FileTime> modified(Path file) {
        try {
            return Optional.of(Files.getLastModifiedTime(file));
        } catch (IOException missing) {
            return Optional.empty();
        }
    }
}
