package dev.casty.tests.stored;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.tests.fixtures.Compiled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The {@code casty.schema} of any release still accepts its program, at the latest after one update. */
@Execution(ExecutionMode.CONCURRENT)
class StoredSchemaTest {
    private static final String UPDATE = "-Acasty.schema.update=true";
    private static final String OTHER_DEFAULTS = "CASTY-0234";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"8f712c37, casty.schema", "4589e09d, defaults-3-casty.schema"})
    void aSchemaWithTodaysDefaultsIsAccepted(String commit, String file) throws IOException {
        var release = Release.of(commit);
        release.assumeTurn();

        compile(release.sources("src"), copy(release, file)).requireSuccess();
    }

    @ParameterizedTest
    @CsvSource({
        "5c442b65, casty.schema, 6",
        "4e69c452, casty.schema, 11",
        "264ef35a, casty.schema, 8",
        "4589e09d, defaults-1-casty.schema, 5",
        "4589e09d, defaults-2-casty.schema, 5"
    })
    void aSchemaWithOtherDefaultsFailsForEachStoredClassUntilAnUpdate(String commit, String file, int classes)
            throws IOException {
        var release = Release.of(commit);
        release.assumeTurn();
        var sources = release.sources("src");
        var schema = copy(release, file);

        var first = compile(sources, schema);
        assertThat(codes("error", first))
                .as(first.output())
                .containsOnly(OTHER_DEFAULTS)
                .hasSize(classes);

        var update = compile(sources, schema, UPDATE).requireSuccess();
        assertThat(codes("warning", update))
                .as(update.output())
                .filteredOn(OTHER_DEFAULTS::equals)
                .hasSize(classes);

        assertThat(compile(sources, schema).requireSuccess().output()).doesNotContain(OTHER_DEFAULTS);
    }

    @Test
    void aSchemaOfFormat1NeedsItsRemovedFieldDeclared() throws IOException {
        var release = Release.of("1fafc9e");
        var sources = release.sources("schema");
        var schema = copy(release, "casty.schema");

        var undeclared = compile(sources, schema, UPDATE);
        assertThat(undeclared.succeeded()).as(undeclared.output()).isFalse();
        assertThat(undeclared.output()).contains("note", "@Dropped");

        sources.replaceAll((_, text) -> text.replace(
                "@StableName(\"shop.Cart\")", "@StableName(\"shop.Cart\") @dev.casty.annotation.Dropped(\"note\")"));
        compile(sources, schema, UPDATE).requireSuccess();
        compile(sources, schema).requireSuccess();
    }

    private Path copy(Release release, String file) throws IOException {
        return Files.copy(release.data().resolve(file), folder.resolve("casty.schema"));
    }

    private static Compiled compile(Map<String, String> sources, Path schema, String... options) throws IOException {
        var all = Stream.concat(Stream.of("-proc:only", "-Acasty.schema=" + schema), Stream.of(options));
        return Programs.compile(sources, all.toArray(String[]::new));
    }

    private static List<String> codes(String kind, Compiled compiled) {
        return Pattern.compile(kind + ": \\[(CASTY-\\d+)]")
                .matcher(compiled.output())
                .results()
                .map(each -> each.group(1))
                .toList();
    }
}
