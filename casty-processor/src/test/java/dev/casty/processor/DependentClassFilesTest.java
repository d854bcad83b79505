package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The class path may hold classes that use what is about to be generated, such as the tests of an earlier build. Each
 * test compiles twice, and keeps only such classes for the second compilation.
 */
class DependentClassFilesTest {
    @TempDir
    Path temp;

    @Test
    void anActorCompilesBesideAClassFileThatUsesItsRef() throws IOException {
        var actor = """
            package com.shop;
            import dev.casty.annotation.*;
            @Actor @Durable @Keyed("till") public final class Till {
                public record Pay(long cents) {}
                Till(int number) {}
                @On void pay(Pay pay) { Rules.check(pay.cents()); }
            }
            """;

        assertGeneratesTheSameAgainst(rulesAndTestWithField("TillRef till"), "Till", actor);
    }

    @Test
    void anActorCompilesBesideAClassFileThatUsesTheRecordsOfItsMethods() throws IOException {
        var actor = """
            package com.shop;
            import dev.casty.annotation.*;
            @Actor(methods = true) @Keyed("till") public final class Till {
                Till(int number) {}
                @On public void pay(long cents) { Rules.check(cents); }
            }
            """;

        assertGeneratesTheSameAgainst(rulesAndTestWithField("TillOp.Pay pay"), "Till", actor);
    }

    @Test
    void aSagaCompilesBesideAnImplementationOfItsServiceThatHoldsItsRef() throws IOException {
        var saga = """
            package com.shop;
            import dev.casty.annotation.*;
            @Saga @Keyed("sale") public abstract class Sale {
                public record Begin() {}
                Sale(int number) {}
                @Start void begin(Begin begin) {}
                @Step(optional = true) void charge(@Provided Bank bank) { bank.charge(); }
            }
            """;
        var others = new Sources(temp.resolve("others"))
                .add("com/shop/Bank.java", "package com.shop; interface Bank { void charge(); }")
                .add("com/shop/FakeBank.java", """
                    package com.shop;
                    final class FakeBank implements Bank {
                        SaleRef sale;
                        public void charge() {}
                    }
                    """);

        assertGeneratesTheSameAgainst(others, "Sale", saga);
    }

    /** The actor calls {@code Rules}, which makes the processor list its package and so read the test's class file. */
    private Sources rulesAndTestWithField(String field) {
        return new Sources(temp.resolve("others"))
                .add("com/shop/Rules.java", "package com.shop; final class Rules { static void check(long cents) {} }")
                .add("com/shop/TillTest.java", "package com.shop; final class TillTest { " + field + "; }");
    }

    /** Compiles a class against the class files of the others, without those that were generated for it. */
    private void assertGeneratesTheSameAgainst(Sources others, String name, String text) throws IOException {
        var source = new Sources(temp.resolve("src")).add("com/shop/" + name + ".java", text);
        var earlier = temp.resolve("earlier");
        var all = Stream.concat(source.files().stream(), others.files().stream());
        var whole = Compiler.JAVAC.compile(all.toList(), earlier, Compiler.libraries());
        assertThat(whole.errors()).isEmpty();

        var kept = Files.createDirectories(temp.resolve("kept/com/shop"));
        for (var each : others.files()) {
            var classFile = each.getFileName().toString().replace(".java", ".class");
            Files.copy(earlier.resolve("com/shop").resolve(classFile), kept.resolve(classFile));
        }
        List<Path> classPath = Stream.concat(Stream.of(temp.resolve("kept")), Compiler.libraries().stream())
                .toList();
        var alone = Compiler.JAVAC.compile(source.files(), temp.resolve("out"), classPath);

        assertThat(alone.crash()).isEmpty();
        assertThat(alone.errors()).isEmpty();
        assertThat(alone.generated()).isEqualTo(whole.generated());
    }
}
