package dev.casty.processor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javax.tools.Diagnostic.Kind;

/** A module with a schema file, whose single source file a test rewrites from release to release. */
record SchemaModule(Path folder, boolean isClustered) {
    static final String UPDATE = "-Acasty.schema.update=true";

    private static final String HEAD = """
        package shop;
        import dev.casty.annotation.*;
        import java.util.*;
        record Ping() {}
        """;

    SchemaModule {
        write(folder, "");
    }

    SchemaModule(Path folder) {
        this(folder, false);
    }

    /** Returns an empty module that has the class by which the processor detects {@code casty-cluster}. */
    SchemaModule clustered() {
        return new SchemaModule(folder, true);
    }

    /** Returns the source of a durable actor {@code Cart}. */
    static String cart(String annotations, String members) {
        return actor("Cart", annotations, members);
    }

    static String actor(String name, String annotations, String members) {
        return "@Actor %s %s final class %s { @On void ping(Ping ping) {} %s }\n"
                .formatted(annotations.contains("@Durable") ? "" : "@Durable", annotations, name, members);
    }

    List<String> check(String source, String... options) {
        return compile(source, options).errors();
    }

    /** Returns the text of the warnings and notes. */
    List<String> remarks(String source, String... options) {
        return compile(source, options).diagnostics().stream()
                .filter(each -> each.getKind() != Kind.ERROR)
                .map(each -> each.getKind() + ": " + each.getMessage(Locale.ROOT))
                .toList();
    }

    Compiled compile(String source, String... options) {
        var all = new ArrayList<>(List.of("-proc:only", "-Xlint:-auxiliaryclass"));
        all.addAll(List.of(options));
        var sources = new Sources(folder.resolve("src/main/java")).add("shop/Cart.java", HEAD + source);
        if (isClustered) {
            sources.add("dev/casty/cluster/ClusterScope.java", "package dev.casty.cluster; class ClusterScope {}");
        }
        return Compiler.JAVAC.compile(
                sources.files(), folder.resolve("out"), Compiler.libraries(), List.of(new CastyProcessor()), all);
    }

    List<String> update(String source) {
        return check(source, UPDATE);
    }

    /** Updates the file, and fails if the change is rejected. */
    SchemaModule release(String source) {
        var errors = update(source);
        if (!errors.isEmpty()) {
            throw new AssertionError(String.join("\n", errors));
        }
        return this;
    }

    String text() {
        try {
            return Files.readString(folder.resolve("casty.schema"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void deleteLines(String containing) {
        write(
                folder,
                String.join(
                        "\n",
                        text().lines()
                                .filter(each -> !each.contains(containing))
                                .toList()));
    }

    void addLines(String lines) {
        write(folder, text().stripTrailing() + "\n" + lines);
    }

    private static void write(Path folder, String text) {
        try {
            Files.writeString(Files.createDirectories(folder).resolve("casty.schema"), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
