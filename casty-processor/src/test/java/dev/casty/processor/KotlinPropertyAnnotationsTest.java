package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Before language version 2.4, Kotlin puts the annotations of a constructor's property only on the parameter. */
class KotlinPropertyAnnotationsTest {
    private static final Path STUB = Path.of("src/test/resources/kotlin/t/D.java");

    @TempDir
    Path temp;

    @Test
    void theyAreReadFromAStub() {
        assertAnnotationsAreRead(compile(List.of(STUB, actor()), "out", "-proc:only"));
    }

    @Test
    void theyAreReadFromAClassFileWithoutParameterNames() {
        assertThat(compile(List.of(STUB), "library", "-g:none").errors()).isEmpty();

        assertAnnotationsAreRead(compile(List.of(actor()), "out", "-proc:only"));
    }

    @Test
    void oneThatAValueClassHidesIsReported() {
        var sources = new Sources(temp).add("t/Child.java", """
            package t;
            import dev.casty.annotation.*;
            @Actor @Durable final class Child extends Parent { @On void set(String text) {} }
            """).files();
        sources.addAll(List.of(STUB.resolveSibling("Parent.java"), STUB.resolveSibling("Id.java")));

        assertThat(compile(sources, "out", "-proc:only").diagnostics())
                .map(each -> each.getKind() + " " + each.getMessage(Locale.ROOT))
                .anyMatch(
                        each -> each.startsWith("WARNING [CASTY-0421] Casty ignores the annotations of Parent.count"));
    }

    private static void assertAnnotationsAreRead(Compiled compiled) {
        assertThat(compiled.errors()).isEmpty();
        assertThat(compiled.generated().get("META-INF/casty/t.Vault.schema")).contains("n as \"old\": int");
        assertThat(compiled.generated().get("t/VaultDispatch.java")).contains("|*0.card:!0.q:");
    }

    private Path actor() {
        return new Sources(temp).add("t/Vault.java", """
            package t;
            import dev.casty.annotation.*;
            @Actor @Durable final class Vault {
                D kept;
                @On void keep(D value) { kept = value; }
            }
            """).files().getFirst();
    }

    private Compiled compile(List<Path> sources, String out, String option) {
        var classPath = Stream.concat(
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                                .map(Path::of),
                        Stream.of(temp.resolve("library")))
                .toList();
        return Compiler.JAVAC.compile(
                sources,
                temp.resolve(out),
                classPath,
                List.of(new CastyProcessor()),
                List.of(option, "--allow-warnings"));
    }
}
