package dev.casty.tests.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Compares the jars' native-image metadata with their contents. It builds no image. */
class NativeImageMetadataTest {
    private static final Path RUNTIME = Modules.folder("casty-runtime");

    /** GraalVM registers service providers itself, and Spring's AOT processing handles Spring's files. */
    private static final Pattern NEEDS_NO_ENTRY =
            Pattern.compile(".*\\.class|META-INF/(native-image/|services/|spring).*");

    @Test
    void everyResourceIsListedByItsOwnJarOrByTheRuntime() throws IOException {
        var resources = new ArrayList<String>();
        for (var module : Modules.folders()) {
            var own = Modules.files(module)
                    .filter(NEEDS_NO_ENTRY.asMatchPredicate().negate())
                    .toList();

            assertThat(own)
                    .filteredOn(includedBy(module).or(includedBy(RUNTIME)).negate())
                    .as("resources that need a pattern in the resource-config.json of %s", module)
                    .isEmpty();
            resources.addAll(own);
        }
        assertThat(resources).contains("db/casty-version-4/casty_version_4.sql", "dev/casty/dashboard/page/index.html");
    }

    @Test
    void theListingsOfAnApplicationAreIncludedWithTheirFolders() throws IOException {
        assertThat(includedBy(RUNTIME))
                .accepts(
                        "META-INF/casty/actors",
                        "META-INF/casty/actors/shop.Wallet",
                        "META-INF/casty/requiring",
                        "META-INF/casty/requiring/shop.Wallet");
    }

    private static Predicate<String> includedBy(Path module) throws IOException {
        var patterns = new ArrayList<Pattern>();
        var files =
                Modules.files(module).filter(each -> each.matches("META-INF/native-image/.*/resource-config\\.json"));
        for (var file : files.toList()) {
            JsonMapper.shared()
                    .readTree(module.resolve(file))
                    .findValuesAsString("pattern")
                    .forEach(each -> patterns.add(Pattern.compile(each)));
        }
        return name -> patterns.stream().anyMatch(each -> each.matcher(name).matches());
    }
}
