package dev.casty.tests.editors;

import static org.assertj.core.api.Assertions.fail;

import dev.casty.tests.editors.edits.Developer;
import dev.casty.tests.editors.edits.Save;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Saves edits, and compares the incremental build after each with a clean one. */
final class EditingSession {
    final Workspace workspace;

    private final Supplier<Save> saves;
    private final Path cleanOutput;
    private final List<String> history = new ArrayList<>();
    private Save last;
    private boolean isCorrect;
    private int correct;
    private int rejectedByCasty;

    /** Creates the application's sources from the first of the saves. */
    EditingSession(List<String> modules, Supplier<Save> saves, Path scratch) throws IOException {
        this.saves = saves;
        workspace = new Workspace(scratch.resolve("workspace"), modules);
        cleanOutput = scratch.resolve("clean");
        last = saves.get();
        workspace.apply(last);
    }

    /** Returns a session whose application and edits are generated from a seed. */
    static EditingSession generated(long seed, Path scratch) throws IOException {
        var developer = new Developer(seed);
        return new EditingSession(developer.modules(), developer::next, scratch);
    }

    void edit(int count, IncrementalBuild tool) throws Exception {
        for (int done = 0; done < count; done++) {
            last = saves.get();
            workspace.apply(last);
            check(last.description(), tool);
        }
    }

    /** Continues until the application is correct again. */
    void finishEdit(IncrementalBuild tool) throws Exception {
        while (!isCorrect) {
            edit(1, tool);
        }
    }

    /** Builds the workspace after an event, and compares the outcome if the sources parse. */
    void check(String event, IncrementalBuild tool) throws Exception {
        history.add(event);
        var actual = tool.build();
        isCorrect = false;
        if (last.parses()) {
            compare(CleanBuild.of(workspace, cleanOutput), actual);
        }
    }

    private void compare(Map<String, Outcome> clean, Map<String, Outcome> actual) throws IOException {
        for (var module : clean.keySet()) {
            var differences = differences(clean.get(module), actual.get(module));
            if (!differences.isEmpty()) {
                fail("The module %s differs from a clean build:%n  %s%nafter:%n  %s"
                        .formatted(module, String.join("\n  ", differences), String.join("\n  ", history)));
            }
        }
        isCorrect = clean.values().stream().allMatch(each -> each.errors().isEmpty());
        correct += isCorrect ? 1 : 0;
        rejectedByCasty +=
                clean.values().stream().allMatch(each -> each.castyErrors().isEmpty()) ? 0 : 1;
    }

    private static List<String> differences(Outcome clean, Outcome actual) throws IOException {
        if (actual.isAborted()
                || !actual.castyErrors().equals(clean.castyErrors())
                || actual.errors().isEmpty() != clean.errors().isEmpty()) {
            return List.of("expected the errors " + clean.errors(), "but got " + actual.errors());
        }
        return clean.errors().isEmpty() ? GeneratedCode.of(actual).differencesFrom(GeneratedCode.of(clean)) : List.of();
    }

    @Override
    public String toString() {
        return "%d builds of %s: %d without errors, %d with errors from Casty"
                .formatted(history.size(), workspace.modules, correct, rejectedByCasty);
    }
}
