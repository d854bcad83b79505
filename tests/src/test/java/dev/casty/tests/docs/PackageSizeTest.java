package dev.casty.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * A package that outgrows the limit usually holds two concepts. The types of the API can't move, so a public package
 * may exceed the limit, but only if it contains nothing else.
 */
class PackageSizeTest {
    private static final int MAX_FILES = 35;

    /** These can't move to an internal package, because {@code dev.casty.spi} must not depend on one. */
    private static final List<String> SPI_HELPERS = List.of("dev/casty/spi/Alike.java", "dev/casty/spi/SeenNames.java");

    @Test
    void onlyPublicApiTakesAPackageAbove35Files() throws IOException {
        var publicApi = Source.read("docs/reference/javadoc.md").text();
        var packages = filesByPackage();

        assertThat(packages).containsKeys("dev.casty.runtime.cell", "dev.casty.cluster.node", "dev.casty.spring");
        assertThat(packages).allSatisfy((name, files) -> {
            int immovable = publicApi.contains("`" + name + "`") ? countImmovable(files) : 0;
            assertThat(files.size())
                    .as("files in %s, of which %d can't move", name, immovable)
                    .isLessThanOrEqualTo(Math.max(MAX_FILES, immovable));
        });
    }

    private static int countImmovable(List<Path> files) {
        return (int) files.stream()
                .filter(each -> each.endsWith("package-info.java")
                        || SPI_HELPERS.stream().anyMatch(each::endsWith)
                        || declaresPublicType(each))
                .count();
    }

    private static boolean declaresPublicType(Path file) {
        try {
            return Files.readString(file).contains("\npublic ");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, List<Path>> filesByPackage() throws IOException {
        var packages = new TreeMap<String, List<Path>>();
        try (var modules = Files.newDirectoryStream(Source.ROOT, "casty-*")) {
            for (var module : modules) {
                collect(module.resolve("src/main/java"), packages);
            }
        }
        return packages;
    }

    private static void collect(Path root, Map<String, List<Path>> packages) throws IOException {
        if (Files.isDirectory(root)) {
            try (var files = Files.walk(root)) {
                files.filter(each -> each.toString().endsWith(".java")).forEach(file -> {
                    var name = root.relativize(file.getParent()).toString().replace(File.separatorChar, '.');
                    packages.computeIfAbsent(name, _ -> new ArrayList<>()).add(file);
                });
            }
        }
    }
}
