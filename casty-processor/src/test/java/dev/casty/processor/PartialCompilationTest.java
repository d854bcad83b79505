package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.Processor;
import org.gradle.fake.GradleEnvironment;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An actor that is compiled without the rest of its module gets the code of a full build. */
class PartialCompilationTest {
    private static final String DISPATCH = "WalletDispatch.java";

    @TempDir
    Path temp;

    private Path wallet;
    private List<Path> others;

    @BeforeEach
    void writeSources() {
        others = new Sources(temp.resolve("src"))
                .add("com/shop/rules/Rules.java", """
                    package com.shop.rules;
                    public final class Rules {
                        public static void check(long euros) { Limits.check(euros); }
                    }
                    """)
                .add("com/shop/rules/Limits.java", """
                    package com.shop.rules;
                    import com.shop.errors.OverLimit;
                    final class Limits {
                        static void check(long euros) {
                            new Object() {
                                void run() { if (euros > 5_000_000_000L) throw new OverLimit("too much"); }
                            }.run();
                        }
                    }
                    """)
                .add("com/shop/errors/OverLimit.java", exception("errors", "OverLimit"))
                .add("com/shop/rules/Unused.java", exception("rules", "Unused"))
                .files();
        wallet = wallet("");
    }

    private static String exception(String packageName, String name) {
        return """
            package com.shop.%s;
            @SuppressWarnings("serial")
            public final class %2$s extends RuntimeException {
                public %2$s(String message) { super(message); }
            }
            """.formatted(packageName, name);
    }

    private Path wallet(String throwsClause) {
        return new Sources(temp.resolve("src"))
                .add("com/shop/wallet/Wallet.java", """
                    package com.shop.wallet;
                    import dev.casty.annotation.*;
                    @Actor @Durable final class Wallet {
                        record Deposit(long euros) {}
                        @On void deposit(Deposit order) %s { com.shop.rules.Rules.check(order.euros()); }
                    }
                    """.formatted(throwsClause))
                .files()
                .getFirst();
    }

    @Test
    void theOtherSourcesAreFoundOnDisk() {
        var full = generated(compile(all(), new CastyProcessor()), DISPATCH);

        assertThat(generated(compile(List.of(wallet), new CastyProcessor()), DISPATCH))
                .isEqualTo(full)
                .contains("OverLimit")
                .doesNotContain("Unused");
    }

    @Test
    void classFilesStandInForMissingSources() throws IOException {
        var full = generated(compile(all(), new CastyProcessor()), DISPATCH);
        for (var each : others) {
            Files.delete(each);
        }

        assertThat(generated(compile(List.of(wallet), new CastyProcessor()), DISPATCH))
                .isEqualTo(full);
    }

    @Test
    void anExceptionWithoutParameterNamesKeepsTheOrderOfItsArguments() {
        new Sources(temp.resolve("src")).add("com/shop/errors/OverLimit.java", """
            package com.shop.errors;
            @SuppressWarnings("serial")
            public final class OverLimit extends RuntimeException {
                public final String limit;
                public final String reason;
                public OverLimit(String reason) { this(reason, ""); }
                public OverLimit(String reason, String limit) { this.reason = reason; this.limit = limit; }
            }
            """);
        compile(all(), new CastyProcessor());

        assertThat(generated(compile(List.of(wallet), new CastyProcessor()), DISPATCH))
                .contains("new OverLimit(parts.reason(), parts.limit())");
    }

    @Test
    void inGradleTheGeneratedCodeDependsOnTheClassesThatWereRead() {
        var compiled = compile(all(), new InGradle());

        assertThat(compiled.problems()).isEmpty();
        assertThat(generated(compiled, "Wallet$$Inputs.java")).contains("Rules.class", "OverLimit.class");
    }

    @Test
    void aNoteNamesTheDeclarationForAnExceptionThatGradleCouldMiss() {
        var undeclared = messages(compile(all(), new InGradle()));
        wallet = wallet("throws com.shop.errors.OverLimit");
        var declared = messages(compile(all(), new InGradle()));

        assertThat(undeclared).anyMatch(each -> each.matches("NOTE Wallet can serialize OverLimit only .*`throws`.*"));
        assertThat(declared).noneMatch(each -> each.contains("OverLimit"));
    }

    private List<Path> all() {
        return Stream.concat(Stream.of(wallet), others.stream()).toList();
    }

    private Compiled compile(List<Path> sources, Processor processor) {
        var out = temp.resolve("out");
        var classPath = Stream.concat(Stream.of(out), Compiler.libraries().stream());
        return Compiler.JAVAC.compile(sources, out, classPath.toList(), List.of(processor), List.of());
    }

    private static String generated(Compiled compiled, String file) {
        return compiled.generated().entrySet().stream()
                .filter(each -> each.getKey().endsWith(file))
                .findFirst()
                .orElseThrow(() -> new AssertionError(file + " is missing: " + compiled.errors()))
                .getValue();
    }

    private static List<String> messages(Compiled compiled) {
        return compiled.diagnostics().stream()
                .map(each -> each.getKind() + " " + each.getMessage(Locale.ROOT))
                .toList();
    }

    private static final class InGradle extends DelegatingProcessor {
        InGradle() {
            super(new CastyProcessor());
        }

        @Override
        protected ProcessingEnvironment wrap(ProcessingEnvironment environment) {
            return new GradleEnvironment(environment);
        }
    }
}
