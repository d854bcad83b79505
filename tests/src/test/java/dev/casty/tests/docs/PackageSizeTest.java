package dev.casty.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * A package that outgrows the limit usually holds two concepts. Public packages are exempt, since they can't be split.
 */
class PackageSizeTest {
    private static final int MAX_FILES = 35;

    @Test
    void noInternalPackageHasMoreThan35Files() throws IOException {
        var publicApi = Source.read("docs/reference/javadoc.md").text();
        var sizes = filesByPackage();
        sizes.keySet().removeIf(name -> publicApi.contains("| `" + name + "`"));

        assertThat(sizes).containsKeys("dev.casty.runtime.cell", "dev.casty.cluster.node", "dev.casty.processor.model");
        assertThat(sizes).allSatisfy((name, files) -> assertThat(files).as(name).isLessThanOrEqualTo(MAX_FILES));
    }

    private static Map<String, Integer> filesByPackage() throws IOException {
        var sizes = new TreeMap<String, Integer>();
        try (var modules = Files.newDirectoryStream(Source.ROOT, "casty-*")) {
            for (var module : modules) {
                count(module.resolve("src/main/java"), sizes);
            }
        }
        return sizes;
    }

    private static void count(Path root, Map<String, Integer> sizes) throws IOException {
        if (Files.isDirectory(root)) {
            try (var files = Files.walk(root)) {
                files.filter(each -> each.toString().endsWith(".java"))
                        .map(each ->
                                root.relativize(each.getParent()).toString().replace(File.separatorChar, '.'))
                        .forEach(name -> sizes.merge(name, 1, Integer::sum));
            }
        }
    }
}
