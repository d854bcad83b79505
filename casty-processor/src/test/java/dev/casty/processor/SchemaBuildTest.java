package dev.casty.processor;

import static dev.casty.processor.SchemaModule.UPDATE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Jvm;
import dev.casty.depth.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javax.annotation.processing.Processor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A build finds the schema file in any source layout, and updates it only if it succeeds. */
@Slow
class SchemaBuildTest {
    private static final String TILL = """
        package test;
        import dev.casty.annotation.*;
        @Actor @Durable final class Till {
            record Pay() {}
            int coins;
            @On void pay(Pay order) {}
        }
        """;

    @TempDir
    Path module;

    private Path file;

    @BeforeEach
    void createAnEmptyFile() throws IOException {
        file = Files.createFile(module.resolve("casty.schema"));
    }

    private Sources till(String root) {
        return new Sources(module.resolve(root)).add("test/Till.java", TILL);
    }

    private List<String> compile(Sources sources, String... options) {
        return compile(new CastyProcessor(), sources, options);
    }

    private List<String> compile(Processor processor, Sources sources, String... options) {
        var compiled = Compiler.JAVAC.compile(
                sources.files(), module.resolve("out"), Compiler.libraries(), List.of(processor), List.of(options));
        assertThat(compiled.crash()).isEmpty();
        return compiled.diagnostics().stream()
                .map(each -> each.getKind() + ": " + each.getMessage(Locale.ROOT))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "src, true",
        "., true",
        "latest/java, true",
        "target/kaptStubs/compile, true",
        "build/tmp/kapt3/stubs/main, true",
        "target/kaptStubs/test, false",
        "src/integrationTest/java, false",
        "target/generated-test-sources/java, false",
        "submodule/src/main/java, false"
    })
    void theFileAppliesToTheMainSourcesOfItsModule(String root, boolean isChecked) {
        assertThat(compile(till(root), "-proc:only"))
                .filteredOn(each -> each.contains("[CASTY-0223]"))
                .hasSize(isChecked ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"src", "src/main/java"})
    void anEmptyFileIsAnErrorInAnyLayout(String root) {
        assertThat(compile(till(root), "-proc:only"))
                .filteredOn(each -> each.contains("[CASTY-0223]"))
                .singleElement()
                .asString()
                .startsWith("ERROR");
    }

    @Test
    void theFileIsFoundFromTheOutputIfTheCompilerHidesItsSources() {
        assertThat(compile(WrappedProcessor.withoutSources(new CastyProcessor()), till("src"), UPDATE))
                .anyMatch(
                        each -> each.matches("NOTE: casty.schema has 5 new lines.*revert the file if the build fails"));
    }

    @Test
    void sourcesOutsideTheModuleAreCheckedWithWarnings(@TempDir Path parent) throws IOException {
        Files.createFile(parent.resolve("pom.xml"));
        var first = new Sources(parent.resolve("src")).add("test/Till.java", TILL);
        assertThat(compile(first, UPDATE)).containsExactly("NOTE: casty.schema has 5 new lines");

        var changed =
                new Sources(parent.resolve("src")).add("test/Till.java", TILL.replace("int coins", "String coins"));

        assertThat(compile(changed, "-proc:only"))
                .filteredOn(each -> each.contains("[CASTY-"))
                .singleElement()
                .asString()
                .startsWith("WARNING")
                .contains("coins", "-Acasty.schema=" + file);
    }

    @Test
    void aSagaIsCheckedEvenIfItsActorIsGeneratedOutsideTheModule(@TempDir Path output) throws IOException {
        var saga = new Sources(module.resolve("src/main/java")).add("test/Sale.java", """
            package test;
            import dev.casty.annotation.*;
            @Saga @Keyed("sale") abstract class Sale {
                record Begin() {}
                Sale(int number) {}
                @Start void begin(Begin begin) {}
                @Step void charge() {}
            }
            """);

        Compiler.JAVAC.compile(
                saga.files(), output, Compiler.libraries(), List.of(new CastyProcessor()), List.of(UPDATE));

        assertThat(Files.readString(file)).contains("charge");
    }

    @Test
    void anUpdateWithoutAFileWarns() throws IOException {
        Files.delete(file);

        assertThat(compile(till("src/main/java"), UPDATE))
                .anyMatch(each -> each.startsWith("WARNING") && each.contains(file + " doesn't exist"));
        assertThat(file).doesNotExist();
    }

    @Test
    void aDurableActorWithoutAFileGetsOnlyANote() throws IOException {
        Files.delete(file);

        assertThat(compile(till("src/main/java"), "-proc:only"))
                .singleElement()
                .asString()
                .startsWith("NOTE: [CASTY-0224]")
                .contains(file + " doesn't exist");
    }

    @Test
    void theDeletionOfADurableActorIsReported() throws IOException {
        compile(till("src"), UPDATE);
        assertThat(compile(till("src"))).isEmpty();
        Files.writeString(file, "test.Safe keeps gold: int\n", StandardOpenOption.APPEND);

        assertThat(compile(till("src")))
                .anyMatch(
                        each -> each.startsWith("WARNING: [CASTY-0222] the durable actor test.Safe no longer exists"));
    }

    @Test
    void anUndefinedBuildPropertyDoesNotUpdateTheFile() {
        assertThat(compile(till("src"), "-Acasty.schema.update=${update}"))
                .anyMatch(each -> each.contains("must be true or false, but was ${update}"));
        assertThat(file).isEmptyFile();
    }

    @Test
    void theOptionIsRecognizedInACompilationWithoutActors() {
        var test = new Sources(module.resolve("src/test/java")).add("TillTest.java", "class TillTest {}");

        assertThat(compile(test, "-Acasty.schema.update=false")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "class Other { int count() { return \"\"; } }",
                "class Other { Missing field; }",
                "import no.such.Type; class Other {}",
                "class Other { java.util.List warning; }",
                "@dev.casty.annotation.Actor abstract class Other {}"
            })
    void aFailedBuildLeavesTheFileUnchanged(String other) {
        assertThat(compile(till("src").add("Other.java", other), UPDATE)).anyMatch(each -> each.startsWith("ERROR"));
        assertThat(file).isEmptyFile();
    }

    @Test
    void aFailedRunOfTheEclipseCompilerLeavesTheFileUnchanged() throws Exception {
        var sources = till("src");
        var broken = till("src").add("Other.java", "class Other { int count() { return \"\"; } }");

        assertThat(runEclipseCompiler(broken)).contains("Type mismatch", "has 5 new lines");
        assertThat(file).isEmptyFile();

        runEclipseCompiler(sources);
        assertThat(file).content().contains("test.Till keeps coins: int");
    }

    private String runEclipseCompiler(Sources sources) throws Exception {
        var classPath = System.getProperty("java.class.path");
        var out = Files.createDirectories(module.resolve("out")).toString();
        var arguments = new ArrayList<>(List.of("-25", "-d", out, "-s", out, "-cp", classPath, UPDATE));
        arguments.addAll(List.of("-processor", CastyProcessor.class.getName()));
        sources.files().forEach(each -> arguments.add(each.toString()));
        return Jvm.of(classPath, "org.eclipse.jdt.internal.compiler.batch.Main")
                .run(arguments.toArray(String[]::new))
                .output();
    }

    @Test
    void aSuccessfulBuildUpdatesTheFile() {
        var sources = till("src")
                .add("test/package-info.java", "package test;")
                .add("test/User.java", "package test; class User extends Base { TillRef till; }")
                .add("test/Base.java", "package test; class Base {}");

        assertThat(compile(sources, UPDATE)).containsExactly("NOTE: casty.schema has 5 new lines");
    }
}
