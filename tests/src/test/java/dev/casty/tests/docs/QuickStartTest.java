package dev.casty.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Jvm;
import dev.casty.depth.Slow;
import dev.casty.tests.fixtures.Compiled;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the guide's minimal project, which is built outside the checkout and so by no Maven module. */
@Slow
class QuickStartTest {
    private static final Path PROJECT = Source.ROOT.resolve("samples/quick-start");
    private static final Pattern CASTY = Pattern.compile(
            "<groupId>dev\\.casty</groupId>\\s*<artifactId>[\\w-]+</artifactId>\\s*<version>([^<]+)</version>");

    @TempDir
    Path folder;

    @Test
    void theProgramPrintsWhatTheGuidePromises() throws Exception {
        var classPath = System.getProperty("java.class.path");
        var source = Files.readString(PROJECT.resolve("src/main/java/Cart.java"));
        Compiled.of(folder, Map.of("Cart.java", source), "-processorpath", classPath)
                .requireSuccess();

        var printed = run(folder + File.pathSeparator + classPath, "Cart");

        assertThat(printed).startsWith("in the cart: ");
        assertThat(Files.readString(Source.ROOT.resolve("docs/guide/setup.md")))
                .contains("mvn -q compile exec:exec   # " + printed);
    }

    @Test
    void thePomUsesTheVersionThatTheCheckoutInstalls() throws IOException {
        var installed = versions(Source.ROOT.resolve("samples/pom.xml")).findFirst();

        assertThat(versions(PROJECT.resolve("pom.xml")).distinct()).containsExactly(installed.orElseThrow());
    }

    private static Stream<String> versions(Path pom) throws IOException {
        return CASTY.matcher(Files.readString(pom)).results().map(each -> each.group(1));
    }

    /** Runs a program and returns its output. */
    static String run(String classPath, String mainClass) throws IOException, InterruptedException {
        var process = Jvm.of(classPath, mainClass)
                .command()
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        var printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return printed.strip();
    }
}
