package dev.casty.processor.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ExplainCommandTest {
    @Test
    void theCommandHasThePathOfTheJarInQuotesIfItContainsASpace() throws IOException {
        var jar = Path.of("my repository", "casty-processor-1.0.jar").toAbsolutePath();
        var classFile = URI.create("jar:" + jar.toUri() + "!/Explain.class").toURL();

        assertThat(ExplainCommand.of(Code.UNHANDLED_MESSAGE, classFile))
                .isEqualTo("java -jar \"" + jar + "\" --explain CASTY-0101");
    }

    @Test
    void aProcessorOutsideAJarNamesTheArtifact() throws IOException {
        var classFile = Path.of("Explain.class").toUri().toURL();

        assertThat(ExplainCommand.of(Code.UNHANDLED_MESSAGE, classFile))
                .isEqualTo("java -jar casty-processor.jar --explain CASTY-0101");
    }
}
