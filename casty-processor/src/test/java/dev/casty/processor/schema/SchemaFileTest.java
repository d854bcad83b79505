package dev.casty.processor.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SchemaFileTest {
    @TempDir
    Path temp;

    @Test
    void concurrentCompilationsCanShareAFile() throws Exception {
        var path = temp.resolve("casty.schema");
        try (var builds = Executors.newFixedThreadPool(4)) {
            var all = builds.invokeAll(IntStream.range(0, 4)
                    .<Callable<Void>>mapToObj(module -> () -> {
                        for (int i = 0; i < 10; i++) {
                            add(path, new Fact("shop.M" + module, Verb.KEEPS, "f" + i, "int"));
                        }
                        return null;
                    })
                    .toList());
            for (var each : all) {
                each.get();
            }
        }
        assertThat(facts(path)).hasSize(40).isSorted();
        assertThat(temp).isDirectoryContaining(each -> each.equals(path));
    }

    /** All schema files share one lock file in the temporary directory. */
    @Test
    void lockFilesDoNotAccumulate() throws Exception {
        var before = System.setProperty("java.io.tmpdir", temp.toString());
        try {
            for (var each : List.of("one", "two", "three")) {
                add(temp.resolve(each), new Fact("shop.Cart", Verb.KEEPS, each, "int"));
            }
        } finally {
            System.setProperty("java.io.tmpdir", before);
        }
        try (var files = Files.list(temp)) {
            assertThat(files.filter(each -> each.toString().endsWith(".lock"))).hasSize(1);
        }
    }

    private static void add(Path file, Fact fact) throws SchemaException {
        new SchemaFile(file)
                .update(known -> new Schema(
                        Stream.concat(known.facts().stream(), Stream.of(fact)).toList()));
    }

    private static List<String> facts(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(each -> !each.startsWith("#"))
                .toList();
    }

    @Test
    void namesMayContainAnyCharacter() {
        var fact = new Fact(Fact.escaped("my cart: 1"), Verb.KEEPS, Fact.escaped("a\nb"), "int");
        assertThat(fact).hasToString("my\\u0020cart\\u003A\\u00201 keeps a\\u000Ab: int");
        assertThat(Fact.parse(fact.toString())).contains(fact);
        assertThat(Fact.unescaped(fact.subject())).isEqualTo("my cart: 1");
    }
}
