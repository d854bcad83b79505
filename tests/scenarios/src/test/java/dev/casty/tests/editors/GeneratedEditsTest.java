package dev.casty.tests.editors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Rotating;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After each save that parses, an incremental build has the errors and the generated code of a clean one. */
@Rotating
@Slow
class GeneratedEditsTest {
    private static final int SAVES = Integer.getInteger("casty.saves", Depth.isBeforeRelease() ? 50 : 20);

    private static final int MAX_EXTRA_SAVES = 50;

    @TempDir
    Path scratch;

    /** Of every four seeds, one runs Maven before the editor opens, and two while it is open. */
    @Test
    void eclipsesBuilderEqualsACleanBuild() throws Exception {
        Tools.program("jdtls");
        Seeds.forEach(Depth.of(1, 1, 10), seed -> {
            var folder = scratch.resolve(Long.toString(seed));
            var session = EditingSession.generated(seed, folder);
            if (seed % 4 == 1) {
                MavenBuild.run(session.workspace, "compile");
            }
            try (var editor = new Editor(session.workspace, folder.resolve("editor"))) {
                session.check("open the workspace", editor);
                session.edit(SAVES / 2, editor);
                if (seed % 4 > 1) {
                    // A failed build would leave no class files, and the editor doesn't watch those.
                    session.finishEdit(editor);
                    MavenBuild.run(session.workspace, "clean", "compile");
                    session.check("mvn clean compile", editor);
                }
                session.edit(SAVES - SAVES / 2, editor);
            }
            System.out.println("Eclipse, seed " + seed + ": " + session);
        });
    }

    @Test
    void gradlesIncrementalBuildEqualsACleanBuild() throws Exception {
        Tools.program("gradle");
        Seeds.forEach(Depth.of(1, 1, 4), seed -> {
            var session = EditingSession.generated(seed, scratch.resolve(Long.toString(seed)));
            try (var gradle = new GradleBuild(session.workspace, scratch.resolve("gradle"))) {
                session.check("the first build", gradle);
                session.edit(SAVES / 2, gradle);
                // Some seeds spend all of those saves in one unfinished change.
                for (int more = 0; more < MAX_EXTRA_SAVES && gradle.incrementalCompilations == 0; more++) {
                    session.edit(1, gradle);
                }

                assertThat(gradle.incrementalCompilations).isPositive();
            }
            System.out.println("Gradle, seed " + seed + ": " + session);
        });
    }
}
