package dev.casty.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.casty.depth.Slow;
import dev.casty.tests.docs.Page.Block;
import dev.casty.tests.fixtures.Compiled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that each page's code blocks match their sources. {@code -Dcasty.rewrite=true} updates the pages instead. */
@Slow
class PagesTest {
    @TempDir
    Path folder;

    static List<Path> pages() throws IOException {
        try (var guide = Files.list(Source.ROOT.resolve("docs/guide"));
                var reference = Files.list(Source.ROOT.resolve("docs/reference"))) {
            var top = Stream.of("README.md", "CHANGELOG.md", "CONTRIBUTING.md").map(Source.ROOT::resolve);
            return Stream.concat(top, Stream.concat(guide, reference).sorted()).toList();
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void everyBlockMatchesItsSource(Path file) throws IOException {
        var page = Page.read(file);
        for (int i = 0; i < page.blocks().size(); i++) {
            var block = page.blocks().get(i);
            if (block.marker().isEmpty()) {
                continue;
            }
            var parts = Page.parts(block);
            if (parts[0].equals("generated")) {
                checkExcerpt(page, block, parts[1]);
                continue;
            }
            var truth = switch (parts[0]) {
                case "snippet" -> Source.snippet(parts[1]);
                case "renaming" -> errorAfterRenaming(parts[1]);
                case "diagram" -> diagram(parts[1]);
                default -> error(parts[1]);
            };
            if (Boolean.getBoolean("casty.rewrite") && !truth.equals(page.text(block))) {
                page.rewrite(block, truth);
                page = Page.read(file);
            } else {
                assertThat(page.text(block))
                        .as("%s is not %s; -Dcasty.rewrite=true makes it so", page.at(block), parts[1])
                        .isEqualTo(truth);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void everyJavaBlockHasASource(Path file) throws IOException {
        var page = Page.read(file);
        assertThat(page.blocks())
                .filteredOn(block -> block.language().equals("java"))
                .allSatisfy(
                        block -> assertThat(block.marker()).as(page.at(block)).isNotEmpty());
    }

    /** Checks that the lines appear in the generated class in this order. {@code // ...} marks an omission. */
    private void checkExcerpt(Page page, Block block, String marker) throws IOException {
        var parts = marker.split(" ");
        var compiled = compile(Source.read(parts[0]).text(), "with", parts[0]);
        var generated = new ArrayList<>(compiled.generated(parts[1]));
        for (var line : page.text(block)) {
            if (line.isBlank() || line.strip().startsWith("// ...")) {
                continue;
            }
            int index = generated.indexOf(line);
            if (index < 0) {
                fail("%s: '%s' is not in %s, or not in this order", page.at(block), line, parts[1]);
            }
            generated.subList(0, index + 1).clear();
        }
    }

    /**
     * Returns javac's errors. For {@code path without region}, it compiles the file without that region. For
     * {@code path without processor}, it disables the processor and returns the first error.
     */
    private List<String> error(String marker) throws IOException {
        var parts = marker.split(" without ");
        var source = Source.read(parts[0]);
        var compiled = parts[1].equals("processor")
                ? compile(source.text(), "without", parts[0])
                : compile(source.without(parts[1]), "with", parts[0], "-nowarn");
        assertThat(compiled.succeeded()).as("it compiles").isFalse();
        var lines = compiled.output()
                .lines()
                .map(String::stripTrailing)
                .map(line -> line.replaceFirst("-jar .* --explain", "-jar casty-processor.jar --explain"))
                .toList();
        return parts[1].equals("processor") ? firstError(lines) : lines;
    }

    /** For {@code path old new}, returns what Casty reports if a field in the schema file gets the new name. */
    private List<String> errorAfterRenaming(String marker) throws IOException {
        var parts = marker.split(" ");
        var text = Source.read(parts[0]).text();
        var schema = "-Acasty.schema=" + Files.createFile(folder.resolve("casty.schema"));
        compile(text, "with", parts[0], schema, "-Acasty.schema.update=true").requireSuccess();
        var compiled =
                compile(text.replaceAll("\\b" + parts[1] + "\\b", parts[2]), "with", parts[0], schema, "-nowarn");
        assertThat(compiled.succeeded()).as("it compiles").isFalse();
        var output = compiled.output();
        return output.substring(output.indexOf("[CASTY-"))
                .lines()
                .map(String::stripTrailing)
                .filter(line -> line.startsWith("[CASTY-") || line.matches(" {4}help: .*| {10}[a-z].*"))
                .toList();
    }

    /** Returns the diagram that the processor prints for a file and its siblings. */
    private List<String> diagram(String path) throws IOException {
        var compiled = compile(Source.read(path).text(), "with", path, "-Acasty.print=diagram");
        var lines = compiled.output()
                .lines()
                .map(String::strip)
                .dropWhile(each -> !each.endsWith("classDiagram"))
                .takeWhile(each -> !each.startsWith("Note: ") || each.endsWith("classDiagram"))
                .filter(each -> !each.isEmpty())
                .map(each -> each.endsWith("classDiagram") ? "classDiagram" : "    " + each)
                .toList();
        assertThat(lines).as(compiled.output()).isNotEmpty();
        return lines;
    }

    private static List<String> firstError(List<String> lines) {
        int second = 1;
        while (!lines.get(second).contains(": error: ")) {
            second++;
        }
        return lines.subList(0, second);
    }

    /** Compiles a file and its siblings, with {@code text} as the file's content. */
    private Compiled compile(String text, String processor, String path, String... options) throws IOException {
        var sources = new TreeMap<String, String>();
        try (var files = Files.list(Source.ROOT.resolve(path).getParent())) {
            for (var each : files.toList()) {
                sources.put(each.getFileName().toString(), Files.readString(each));
            }
        }
        sources.put(Path.of(path).getFileName().toString(), text);
        return processor.equals("with")
                ? Compiled.withCasty(folder, sources, options)
                : Compiled.of(folder, sources, "-proc:none");
    }
}
