package dev.casty.tests.workflows;

import dev.casty.tests.classes.Diagnostic;
import dev.casty.tests.fixtures.Project;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Both releases of some saga classes, compiled as a user's build would, with a {@code casty.schema}. */
record Build(List<SagaShape> sagas, CompiledRelease first, CompiledRelease second) implements AutoCloseable {
    /** Reports each class that has an error, and compiles the others. */
    static Build compile(List<SagaShape> sagas, Path scratch, Tally tally) {
        var project = new Project(scratch);
        var first = project.compile(Sources.of(sagas, false));
        var last = first.succeeded() ? project.compile(Sources.of(sagas, true)) : first;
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

    @Override
    public void close() {
        first.close();
        second.close();
    }
}
