package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the generated index through which the runtime finds actor classes by name. */
class IndexProcessorTest {
    private static final String ACTOR = """
        package %s;
        import dev.casty.annotation.*;
        @Actor final class %s {
            record Add() {}
            @On void add(Add add) {}
        }
        """;

    @TempDir
    Path temp;

    private Path compile(String folder, Sources sources) {
        var out = temp.resolve(folder);
        Compiler.JAVAC.compile(
                sources.files(),
                out,
                Compiler.libraries(),
                List.of(new CastyProcessor(), new IndexProcessor()),
                List.of("-Xlint:none"));
        return out;
    }

    private static Map<String, String> listed(Path out) throws IOException {
        var found = new TreeMap<String, String>();
        try (var files = Files.newDirectoryStream(out.resolve("META-INF/casty/actors"))) {
            for (var each : files) {
                found.put(each.getFileName().toString(), Files.readString(each).strip());
            }
        }
        return found;
    }

    @Test
    void eachActorIsListedUnderItsStableName() throws IOException {
        var sources = new Sources(temp)
                .add("p/Cart.java", ACTOR.formatted("p", "Cart"))
                .add("p/Shop.java", """
                    package p;
                    import dev.casty.annotation.*;
                    final class Shop {
                        @Actor static final class Till { @On void pay(String order) {} }
                        @Actor @StableName("the *old* desk/") static final class Desk { @On void sit(String order) {} }
                    }
                    """);

        assertThat(listed(compile("out", sources)))
                .containsExactly(
                        entry("p.Cart", "p.CartDispatch 1"),
                        entry("p.Shop$Till", "p.Shop_TillDispatch 1"),
                        entry("the+%2Aold%2A+desk%2F", "p.Shop_DeskDispatch 1"));
    }

    @Test
    void anIncrementalBuildKeepsTheOtherActorsListed() throws IOException {
        compile("out", new Sources(temp).add("p/Cart.java", ACTOR.formatted("p", "Cart")));
        var out = compile("out", new Sources(temp.resolve("later")).add("p/Till.java", ACTOR.formatted("p", "Till")));

        assertThat(listed(out)).containsOnlyKeys("p.Cart", "p.Till");
    }

    /** Of two classes with the same stable name, only the current version can be looked up. */
    @Test
    void anOlderVersionIsNotListed() throws IOException {
        var sources = new Sources(temp)
                .add("p/Cart.java", ACTOR.formatted("p", "Cart"))
                .add("old/Cart.java", """
                    package old;
                    import dev.casty.annotation.*;
                    @Actor @StableName("p.Cart") @SuppressWarnings("CASTY-0209") final class Cart {
                        @On void add(String order) {}
                    }
                    """);

        assertThat(listed(compile("out", sources))).containsExactly(entry("p.Cart", "p.CartDispatch 1"));
    }

    private Compiled module(String directives) {
        var sources = new Sources(temp)
                .add("module-info.java", "module app { requires dev.casty; " + directives + " }")
                .add("p/Cart.java", ACTOR.formatted("p", "Cart"))
                .add("q/Till.java", ACTOR.formatted("q", "Till"));
        return Compiler.JAVAC.compile(
                sources.files(),
                temp.resolve("module"),
                Compiler.libraries(),
                List.of(new CastyProcessor(), new IndexProcessor()),
                List.of("--with-modules"));
    }

    @Test
    void aMissingProvidesDirectiveIsReportedWithTheLineToAdd() {
        assertThat(module("").errors())
                .singleElement(STRING)
                .contains("[CASTY-0510] the module app does not provide p.CastyActorTypes, q.CastyActorTypes\n")
                .containsSubsequence(
                        "provides dev.casty.spi.ActorTypes with\n", "p.CastyActorTypes,\n", "q.CastyActorTypes;\n");
    }

    @Test
    void anIncompleteProvidesDirectiveIsReportedWithItsReplacement() {
        assertThat(module("provides dev.casty.spi.ActorTypes with q.CastyActorTypes;")
                        .errors())
                .singleElement(STRING)
                .contains("does not provide p.CastyActorTypes\n")
                .contains("replace the existing provides directive")
                .contains("p.CastyActorTypes,")
                .contains("q.CastyActorTypes;");
    }

    @Test
    void aModuleWithTheProvidesDirectiveCompiles() throws IOException {
        var result = module("provides dev.casty.spi.ActorTypes with p.CastyActorTypes, q.CastyActorTypes;");

        assertThat(result.diagnostics()).isEmpty();
        assertThat(listed(temp.resolve("module"))).containsOnlyKeys("p.Cart", "q.Till");
    }

    @Test
    void theTestsOfAModuleProvideNothing() throws IOException {
        module("provides dev.casty.spi.ActorTypes with p.CastyActorTypes, q.CastyActorTypes;");
        var tests = new Sources(temp.resolve("tests")).add("p/Desk.java", ACTOR.formatted("p", "Desk"));
        var libraries = new ArrayList<>(Compiler.libraries());
        libraries.add(temp.resolve("module"));

        var result = Compiler.JAVAC.compile(
                tests.files(),
                temp.resolve("out"),
                libraries,
                List.of(new CastyProcessor(), new IndexProcessor()),
                List.of("--with-modules", "--add-modules", "app", "--patch-module", "app=" + temp.resolve("tests")));

        assertThat(result.errors()).isEmpty();
        assertThat(listed(temp.resolve("out"))).containsOnlyKeys("p.Desk");
    }

    @Test
    void noIndexIsGeneratedWithoutActors() {
        var out = compile("out", new Sources(temp).add("p/Plain.java", "package p; final class Plain {}"));
        assertThat(out.resolve("META-INF")).doesNotExist();
    }

    @Test
    void anInvalidActorIsNotListed() {
        var sources = new Sources(temp).add("p/Cart.java", """
            package p;
            import dev.casty.annotation.*;
            @Actor final class Cart {
                @On void add(int number) {}
            }
            """);
        var out = compile("out", sources);
        assertThat(out.resolve("META-INF")).doesNotExist();
    }
}
