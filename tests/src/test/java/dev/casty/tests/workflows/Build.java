package dev.casty.tests.workflows;

import dev.casty.tests.classes.Diagnostic;
import dev.casty.tests.docs.Compiled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Both releases of some saga classes, compiled as a user's build would, with a {@code casty.schema}. */
record Build(List<SagaShape> sagas, CompiledRelease first, CompiledRelease second) implements AutoCloseable {
    /** Reports each class that has an error, and compiles the others. */
    static Build compile(List<SagaShape> sagas, Path scratch, Tally tally) throws IOException {
        var folder = Files.createTempDirectory(scratch, "sagas");
        var first = compile(sagas, false, folder);
        var last = first.succeeded() ? compile(sagas, true, folder) : first;
        var diagnostics = Diagnostic.parse(last.output());
        if (last.succeeded()) {
            tally.addWarnings(diagnostics);
            return new Build(sagas, CompiledRelease.load(first.folder()), CompiledRelease.load(last.folder()));
        }
        var remaining = new ArrayList<SagaShape>();
        for (var saga : sagas) {
            var files = Pattern.compile(saga.className() + "\\D").asPredicate();
            diagnostics.stream()
                    .filter(each -> each.isError() && files.test(each.file()))
                    .findFirst()
                    .ifPresentOrElse(
                            error -> tally.add(
                                    new Finding(saga, Violation.Kind.COMPILE_ERROR, error.toString(), last.output())),
                            () -> remaining.add(saga));
        }
        if (remaining.size() == sagas.size()) {
            throw new IllegalStateException("the actors that all sagas share must compile:\n" + last.output());
        }
        return compile(remaining, scratch, tally);
    }

    private static Compiled compile(List<SagaShape> sagas, boolean isSecondRelease, Path folder) throws IOException {
        return Compiled.withCasty(
                Files.createDirectory(folder.resolve(isSecondRelease ? "second" : "first")),
                Sources.of(sagas, isSecondRelease),
                "-proc:full",
                "-Acasty.schema=" + folder.resolve("casty.schema"),
                "-Acasty.schema.update=true");
    }

    @Override
    public void close() {
        first.close();
        second.close();
    }
}
