package dev.casty.tests.docs;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.tests.fixtures.Compiled;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that the archetypes' projects compile with their checks turned on, and do what their READMEs say. The Spring
 * project's web classes are part of the tutorial, which {@link TutorialPageTest} verifies and {@code TutorialTest}
 * runs.
 */
@Slow
class ArchetypeTest {
    private static final String PACKAGE = "com.example.store";
    private static final String MAIN = "src/main/java/com/example/store/";
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @TempDir
    Path folder;

    @Test
    void theProgramPrintsWhatTheReadmePromises() throws Exception {
        var project = Archetype.PLAIN.generate(PACKAGE);
        Compiled.withCasty(folder, sources(project, "src/")).requireSuccess();

        var printed = QuickStartTest.run(folder + File.pathSeparator + CLASS_PATH, PACKAGE + ".Main");

        assertThat(project.get("pom.xml")).contains("%classpath " + PACKAGE + ".Main<");
        assertThat(printed).isNotEmpty();
        assertThat(project.get("README.md")).contains("mvn -q compile exec:exec   # " + printed);
    }

    @Test
    void aMissingHandlerIsACompileError() throws IOException {
        var project = Archetype.PLAIN.generate(PACKAGE);
        project.computeIfPresent(
                MAIN + "Cart.java", (name, text) -> text.substring(0, text.indexOf("    @On\n    int total(")) + "}\n");

        assertThat(build(project, false).output()).contains("[CASTY-0101]", "GetTotal");
    }

    @ParameterizedTest
    @EnumSource
    void theBuildHasTheSchemaPropertyAndTheLintPlugin(Archetype archetype) throws IOException {
        assertThat(archetype.generate(PACKAGE).get("pom.xml"))
                .contains("<casty.schema.update>false<")
                .containsSubsequence("<annotationProcessorPaths>", "casty-lint", "</annotationProcessorPaths>");
    }

    @ParameterizedTest
    @EnumSource
    void theSchemaIsUpToDateInAnyPackage(Archetype archetype) throws IOException {
        var project = archetype.generate(PACKAGE);

        assertThat(build(project, true).output()).isEmpty();
        assertThat(folder.resolve("casty.schema")).hasContent(project.get("casty.schema"));
    }

    @Test
    void aCartThatBecomesDurableMustBeRecordedInTheSchema() throws IOException {
        var project = Archetype.PLAIN.generate(PACKAGE);
        project.computeIfPresent(
                MAIN + "Cart.java",
                (name, text) -> text.replace("final class", "@dev.casty.annotation.Durable final class")
                        .replace("private final", "final"));

        assertThat(build(project, false).output()).contains("[CASTY-0223]");
        assertThat(build(project, true).succeeded()).isTrue();
        assertThat(folder.resolve("casty.schema")).content().contains(PACKAGE + ".Cart keeps items");
    }

    @Test
    void renamingAStoredFieldOfTheWalletIsACompileError() throws IOException {
        var project = Archetype.SPRING.generate(PACKAGE);
        project.computeIfPresent(MAIN + "Wallet.java", (name, text) -> text.replace("balance", "funds"));

        assertThat(build(project, false).output()).contains("[CASTY-0225]");
    }

    @Test
    void renamingAParameterOfTheWalletIsACompileError() throws IOException {
        var project = Archetype.SPRING.generate(PACKAGE);
        project.computeIfPresent(MAIN + "Wallet.java", (name, text) -> text.replace("amount", "sum"));

        assertThat(build(project, true).output()).contains("[CASTY-0225]", "amount in Wallet.deposit");
    }

    /** Compiles the main classes that don't need Spring, with the project's schema and the options of its POM. */
    private Compiled build(Map<String, String> project, boolean updatesSchema) throws IOException {
        var schema = Files.writeString(folder.resolve("casty.schema"), project.get("casty.schema"));
        var options = new ArrayList<>(
                List.of("-cp", withoutCluster(), "-processorpath", CLASS_PATH, "-Acasty.schema=" + schema));
        Pattern.compile("<arg>(.*)</arg>")
                .matcher(project.get("pom.xml"))
                .results()
                .map(each -> each.group(1).replace("${casty.schema.update}", String.valueOf(updatesSchema)))
                .forEach(options::add);
        var sources = sources(project, MAIN);
        sources.values().removeIf(text -> text.contains("org.springframework"));
        return Compiled.of(Files.createTempDirectory(folder, "classes"), sources, options.toArray(String[]::new));
    }

    /** With {@code casty-cluster}, which the plain project lacks, the schema would cover non-durable actors too. */
    private static String withoutCluster() {
        return Pattern.compile(File.pathSeparator)
                .splitAsStream(CLASS_PATH)
                .filter(entry -> !entry.contains("casty-cluster"))
                .collect(joining(File.pathSeparator));
    }

    private static Map<String, String> sources(Map<String, String> project, String prefix) {
        var sources = new HashMap<>(project);
        sources.keySet().removeIf(name -> !name.startsWith(prefix) || !name.endsWith(".java"));
        return sources;
    }
}
