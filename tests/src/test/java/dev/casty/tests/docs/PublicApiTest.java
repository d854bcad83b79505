package dev.casty.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The published Javadoc covers the exported packages that applications call, and dates every public type. */
class PublicApiTest {
    private static final Pattern EXPORT = Pattern.compile("exports ([a-z.]+);");
    private static final Pattern PUBLISHED = Pattern.compile("<sourceFileInclude>([a-z/]+)/\\*\\.java<");

    @Test
    void theReleaseBuildPublishesJavadocForTheExportedPackagesExceptSpi() throws IOException {
        var published =
                PUBLISHED.matcher(Source.read("pom.xml").text()).results().map(match -> match.group(1));
        var expected = exportedPackages().keySet();
        expected.remove("dev/casty/spi");

        assertThat(published).containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void everyPublicTypeHasASinceTag() throws IOException {
        var publicTypes = new ArrayList<Path>();
        for (var folder : exportedPackages().values()) {
            for (var file : list(folder)) {
                if (Files.isRegularFile(file) && Files.readString(file).contains("\npublic ")) {
                    publicTypes.add(file);
                }
            }
        }

        assertThat(publicTypes)
                .isNotEmpty()
                .allSatisfy(file -> assertThat(Files.readString(file).contains("\n * @since "))
                        .as("%s has @since", file.getFileName())
                        .isTrue());
    }

    /** Returns the source folder of each exported package. The starter has no module descriptor. */
    private static Map<String, Path> exportedPackages() throws IOException {
        var folders = new TreeMap<String, Path>();
        folders.put(
                "dev/casty/spring", Source.ROOT.resolve("casty-spring-boot-starter/src/main/java/dev/casty/spring"));
        for (var module : list(Source.ROOT)) {
            var descriptor = module.resolve("src/main/java/module-info.java");
            if (Files.exists(descriptor)) {
                EXPORT.matcher(Files.readString(descriptor))
                        .results()
                        .map(match -> match.group(1).replace('.', '/'))
                        .forEach(name -> folders.put(name, descriptor.resolveSibling(name)));
            }
        }
        return folders;
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }
}
