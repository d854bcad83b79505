package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import javax.tools.Diagnostic.Kind;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the report that {@code -Acasty.print=state} prints, and the performance hint for final collections. */
class PrintedStateTest {
    private static final String FINAL_HINT =
            "these collections in Cart are final, so all their elements are compared after each message: notes. Remove"
                    + " final so that they can record their own edits";

    @TempDir
    Path temp;

    /** Returns the lines of the notes that have no source position. */
    private List<String> notes(Compiler compiler, String... options) {
        var sources = new Sources(temp).add("p/Cart.java", """
            package p;
            import dev.casty.annotation.*;
            import java.util.*;
            @Actor @Durable final class Cart {
                record Add() {}
                Map<String, Integer> items = new HashMap<>();
                final List<String> notes = new ArrayList<>();
                String owner = "";
                int orders;
                @On void add(Add add) {}
                @Actor static final class Visitor { @On void add(Add add) {} }
            }
            """);
        var processors = List.of(new CastyProcessor(), new IndexProcessor());
        return compiler
                .compile(sources.files(), temp.resolve("out"), Compiler.libraries(), processors, List.of(options))
                .diagnostics()
                .stream()
                .filter(each -> each.getKind() == Kind.NOTE && each.getSource() == null)
                .flatMap(each -> each.getMessage(Locale.ROOT).lines())
                .map(String::strip) // javac indents them
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void theReportShowsTheChangeDetectionOfEachField(Compiler compiler) {
        assertThat(notes(compiler, "-Acasty.print=state"))
                .containsExactly(
                        FINAL_HINT,
                        "state of \"p.Cart\"",
                        "items: java.util.Map<java.lang.String, java.lang.Integer>, records its own edits",
                        "notes: java.util.List<java.lang.String>, compared element by element after each message",
                        "owner: java.lang.String, compared when another object is assigned",
                        "orders: int, compared by its bits");
    }

    @ParameterizedTest
    @EnumSource
    void withoutTheOptionOnlyTheHintIsPrinted(Compiler compiler) {
        assertThat(notes(compiler)).containsExactly(FINAL_HINT);
    }
}
