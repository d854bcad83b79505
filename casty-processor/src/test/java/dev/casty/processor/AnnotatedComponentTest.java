package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Java copies the annotation of a record's component to a constructor's parameter, where it must not be an error. */
class AnnotatedComponentTest {
    @TempDir
    Path temp;

    @ParameterizedTest
    @EnumSource
    void everyKindOfCanonicalConstructorIsAccepted(Compiler compiler) {
        var compiled = compile(compiler, """
            record Implicit(@Sensitive String z, int m, @StableName("b") @Required long a) {}
            record Compact(@Sensitive String z, @StableName("b") int... a) { Compact { z = z.strip(); } }
            record Explicit(@Sensitive String z, int a) {
                Explicit(String z, int a) { this.z = z; this.a = a; }
                Explicit(int a, String z) { this(z, a); }
            }
            record Generic<T>(@Required T value) {}
            """);

        assertThat(compiled.crash()).isEmpty();
        assertThat(compiled.errors()).isEmpty();
    }

    @Test
    void anAnnotationOnlyOnTheConstructorIsAnError() {
        var compiled = compile(
                Compiler.JAVAC,
                "record Card(String number) { Card(@Sensitive String number) { this.number = number; } }");

        assertThat(compiled.errors())
                .singleElement()
                .asString()
                .contains("[CASTY-0406] @Sensitive has no effect on number");
    }

    private Compiled compile(Compiler compiler, String members) {
        var sources = new Sources(temp)
                .add("p/Values.java", "package p; import dev.casty.annotation.*; class Values { " + members + " }");
        return compiler.compile(
                sources.files(), temp.resolve("out"), Compiler.libraries(), List.of(new CastyProcessor()), List.of());
    }
}
