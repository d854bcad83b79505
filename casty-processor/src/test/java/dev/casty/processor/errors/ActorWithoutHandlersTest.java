package dev.casty.processor.errors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.processor.report.Code;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ActorWithoutHandlersTest {
    @Test
    void compilesWithOneWarning(@TempDir Path folder) {
        var diagnostics = ErrorPage.of(Code.IDLE_ACTOR).failing().javac(folder, "-Xlint:all,-processing");

        assertThat(diagnostics).singleElement().satisfies(diagnostic -> {
            assertThat(diagnostic.isError()).isFalse();
            assertThat(diagnostic.code()).isEqualTo("CASTY-0413");
        });
        assertThat(folder.resolve("classes/CartRef.class")).exists();
    }
}
