package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The processor reads the syntax of Java 25, also where it analyzes the source text. */
class ModernJavaTest {
    private static final String TILL = """
        package shop;

        import module java.base;
        import dev.casty.ActorSystem;
        import dev.casty.annotation.*;
        import dev.casty.journal.MemoryJournal;

        @Actor @Durable @Keyed("till") final class Till {
            sealed interface Payment {}
            record Cash(long cents, String clerk) implements Payment {}
            record Card(String number) implements Payment {}
            record Report() {}

            final String branch;
            Map<String, Long> totals;

            Till(String branch) {
                if (branch.isBlank()) {
                    throw new IllegalArgumentException("branch must not be blank");
                }
                this.branch = branch;
                totals = new TreeMap<>();
                super();
            }

            @On void pay(Payment payment, TillContext context) {
                switch (payment) {
                    case Cash(long cents, _) -> totals.merge("cash", cents, Long::sum);
                    case Card _ -> totals.computeIfAbsent("card", _ -> 1L);
                }
            }

            @On String report(Report report) {
                return branch + totals;
            }
        }

        public final class Main implements Callable<String> {
            @Override public String call() {
                var journal = new MemoryJournal();
                try (var system = ActorSystem.builder().journal(journal).build()) {
                    TillRef.of(system, "north").ask(new Till.Cash(250, "ada"));
                    TillRef.of(system, "north").ask(new Till.Card("4111"));
                }
                try (var system = ActorSystem.builder().journal(journal).build()) {
                    return TillRef.of(system, "north").ask(new Till.Report());
                }
            }
        }
        """;

    @TempDir
    Path temp;

    @Test
    void aDurableActorWithAFlexibleConstructorUnnamedVariablesAndAModuleImportRecovers() throws Exception {
        var out = temp.resolve("out");
        var compiled = Compiler.JAVAC.compile(
                new Sources(temp.resolve("src")).add("shop/Main.java", TILL).files(),
                out,
                Compiler.libraries(),
                List.of(new CastyProcessor(), new IndexProcessor()),
                List.of("-Xlint:-auxiliaryclass"));
        assertThat(compiled.errors()).isEmpty();

        try (var loader = new URLClassLoader(new URL[] {out.toUri().toURL()})) {
            var main =
                    (Callable<?>) loader.loadClass("shop.Main").getConstructor().newInstance();

            assertThat(main.call()).isEqualTo("north{card=1, cash=250}");
        }
    }
}
