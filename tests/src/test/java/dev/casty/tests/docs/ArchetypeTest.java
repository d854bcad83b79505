package dev.casty.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the archetype's project compiles, prints what its README says, and reports the compile error that the
 * README suggests trying.
 */
@Slow
class ArchetypeTest {
    private static final Path PROJECT = Source.ROOT.resolve("casty-archetype/src/main/resources/archetype-resources");

    @TempDir
    Path folder;

    private final Map<String, String> sources = new HashMap<>();

    @BeforeEach
    void generate() throws IOException {
        for (var each : new String[] {"main/java/Cart.java", "main/java/Main.java", "test/java/CartTest.java"}) {
            sources.put(each, template("src/" + each));
        }
    }

    private static String template(String file) throws IOException {
        return Files.readString(PROJECT.resolve(file)).replaceAll("\\$(package|\\{package})", "com.example.store");
    }

    private Compiled compile() throws IOException {
        return Compiled.withCasty(folder, sources);
    }

    @Test
    void theProgramPrintsWhatTheReadmePromises() throws Exception {
        var compiled = compile();
        assertThat(compiled.succeeded()).as(compiled.output()).isTrue();

        var printed = QuickStartTest.run(
                folder + File.pathSeparator + System.getProperty("java.class.path"), "com.example.store.Main");

        assertThat(template("pom.xml")).contains("%classpath com.example.store.Main<");
        assertThat(printed).isNotEmpty();
        assertThat(Files.readString(PROJECT.resolve("README.md"))).contains("mvn -q compile exec:exec   # " + printed);
    }

    @Test
    void aMissingHandlerIsACompileError() throws IOException {
        sources.computeIfPresent("main/java/Cart.java", (name, text) -> {
            int method = text.indexOf("    @On\n    int total(");
            return text.substring(0, method) + "}\n";
        });

        assertThat(compile().output()).contains("[CASTY-0101]", "GetTotal");
    }
}
