package dev.casty.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.dashboard.Dashboard;
import dev.casty.journal.FileJournal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.annotation.processing.Processor;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the reference with the code. Modules that are not always on this module's class path are read as source. Spring
 * properties, meters and compiler errors are checked in their own modules; see docs/contributing/documentation.md.
 */
class ReferenceTest {
    private static final String ANNOTATIONS = "docs/reference/annotations.md";
    private static final String CONFIGURATION = "docs/reference/configuration.md";
    private static final String POSTGRES = "docs/reference/postgres.md";

    /** The source folder of each package in the API. */
    private static final Map<String, Path> PACKAGES = new TreeMap<>();
    /** The source of each class in those packages. */
    private static final Map<String, String> CLASSES = new TreeMap<>();

    @BeforeAll
    static void readTheApi() {
        // The starter has no module descriptor.
        PACKAGES.put("dev.casty.spring", sources("casty-spring-boot-starter").resolve("dev/casty/spring"));
        for (var module : list(Source.ROOT)) {
            var descriptor = module.resolve("src/main/java/module-info.java");
            if (module.getFileName().toString().startsWith("casty-") && Files.exists(descriptor)) {
                find("exports ([\\w.]+);", read(descriptor))
                        .forEach(name -> PACKAGES.put(name, descriptor.resolveSibling(name.replace('.', '/'))));
            }
        }
        PACKAGES.forEach((name, folder) -> list(folder).stream()
                .filter(Files::isRegularFile)
                .forEach(file ->
                        CLASSES.put(name + "." + file.getFileName().toString().replace(".java", ""), read(file))));
    }

    static Stream<Arguments> builders() {
        return Stream.of(
                arguments("Actor system", ActorSystem.Builder.class),
                arguments("Actor spec", ActorSpec.class),
                arguments("File journal", FileJournal.class),
                arguments("Cluster node", ClusterConfig.Builder.class),
                arguments("Cluster scope", ClusterScope.class),
                arguments("Dashboard", Dashboard.Builder.class));
    }

    @ParameterizedTest
    @MethodSource("builders")
    void everySettingHasARow(String section, Class<?> builder) throws IOException {
        var settings = Stream.of(builder.getMethods())
                .filter(method -> method.getReturnType() == builder)
                .map(Method::getName)
                .filter(name -> !(builder == ActorSpec.class && name.equals("of"))) // for generated code
                .collect(Collectors.toSet());

        assertRows(Tables.of(CONFIGURATION, section), settings, CONFIGURATION + ", " + section);
    }

    @Test
    void everyPostgresSettingHasARow() throws IOException {
        var settings =
                find("public (?:static )?PostgresJournal (\\w+)\\(", CLASSES.get("dev.casty.postgres.PostgresJournal"));
        var rows = Tables.of(POSTGRES).keySet().stream().map(call -> call.replaceFirst("\\(.*", ""));

        assertThat(settings).isNotEmpty();
        assertThat(rows).as(POSTGRES).containsAll(settings);
    }

    @Test
    void theClusterTimingsAreThoseOfThePresets() throws Exception {
        var presets = List.of(ClusterConfig.local(), ClusterConfig.lan(), ClusterConfig.wan());
        var rows = Tables.of(CONFIGURATION, "Timing");

        assertThat(rows).isNotEmpty();
        for (var row : rows.entrySet()) {
            var values = new ArrayList<String>();
            for (var preset : presets) {
                var value = ClusterConfig.class.getMethod(row.getKey()).invoke(preset.build());
                values.add(value instanceof Duration duration ? format(duration) : value.toString());
            }
            assertThat(row.getValue().subList(0, 3)).as(row.getKey()).isEqualTo(values);
        }
    }

    @Test
    void everyAnnotationHasARowAndEveryElementIsDescribed() throws Exception {
        var rows = Tables.of(ANNOTATIONS);
        var annotations = classes("(?m)^public @interface ");

        assertThat(rows.keySet())
                .as(ANNOTATIONS)
                .filteredOn(name -> name.startsWith("@"))
                .hasSameElementsAs(
                        annotations.stream().map(name -> "@" + simple(name)).toList());
        for (var annotation : annotations) {
            var name = "@" + simple(annotation);
            var elements = Stream.of(Class.forName(annotation).getDeclaredMethods())
                    .map(Method::getName)
                    .filter(element -> !element.equals("defaults")) // accepted, but has no effect
                    .toList();
            var inRow = find("`(\\w+)`:", rows.get(name).getLast());
            var described = inRow.isEmpty() && !elements.isEmpty()
                    ? Tables.of(ANNOTATIONS, "`" + name + "`").keySet()
                    : inRow;
            assertThat(described).as("the elements of %s", name).containsExactlyInAnyOrderElementsOf(elements);
        }
    }

    @Test
    void everyExceptionHasARow() throws IOException {
        var page = "docs/reference/exceptions.md";
        var exceptions = classes("(?m)^public (?:final )?class \\w+\\s+extends \\w*(?:Exception|Error)\\b");

        assertRows(
                Tables.of(page), exceptions.stream().map(ReferenceTest::simple).collect(Collectors.toSet()), page);
    }

    @Test
    void everyMeterOfTheSpringStarterHasARow() throws IOException {
        var page = "docs/reference/meters.md";
        var starter = list(PACKAGES.get("dev.casty.spring")).stream()
                .filter(Files::isRegularFile)
                .map(ReferenceTest::read);
        var meters = find("\\.builder\\(\\s*\"(casty\\.[\\w.]+)\"", starter.collect(Collectors.joining()));

        assertRows(Tables.of(page, "Outbox meters"), meters, page);
    }

    @Test
    void everyExportedPackageExceptSpiHasARow() throws IOException {
        var page = "docs/reference/javadoc.md";
        var expected = new TreeSet<>(PACKAGES.keySet());
        expected.remove("dev.casty.spi");

        assertRows(Tables.of(page), expected, page);
    }

    @Test
    void everyCompilerOptionHasARow() throws IOException {
        var page = "docs/reference/command-line.md";
        var options = ServiceLoader.load(Processor.class).stream()
                .filter(processor -> processor.type().getName().startsWith("dev.casty."))
                .flatMap(processor -> processor.get().getSupportedOptions().stream())
                .filter(option -> !option.equals("casty.defaults")) // accepted, but has no effect
                .collect(Collectors.toSet());

        assertThat(Tables.of(page, "Compiler options").keySet())
                .as(page)
                .map(option -> option.replaceAll("^-A|=.*", ""))
                .hasSameElementsAs(options);
    }

    @Test
    void everyReservedKeyOfAnEntryHasARow() throws IOException {
        var page = "docs/reference/storage-formats.md";
        var runtime = sources("casty-runtime").resolve("dev/casty");
        var writers = read(runtime.resolve("runtime/durable/format/EntryWriter.java"))
                + read(runtime.resolve("spi/StateType.java"));

        assertRows(Tables.of(page, "Entries"), find("= \"(@\\w*)\";", writers), page);
    }

    @Test
    void everyLintWarningHasAPageAndARowInBothLists() {
        var checks = list(sources("casty-lint").resolve("dev/casty/lint")).stream()
                .filter(Files::isRegularFile)
                .map(ReferenceTest::read);
        var codes = find("\"(CASTY-\\d{4})\"", checks.collect(Collectors.joining()));

        assertThat(codes)
                .isNotEmpty()
                .allSatisfy(code -> assertThat(Source.ROOT.resolve("docs/errors/" + code + ".md"))
                        .exists());
        for (var page : List.of("docs/errors/README.md", "docs/reference/warnings.md")) {
            assertThat(find("(?m)^\\| \\[(CASTY-\\d{4})]", read(Source.ROOT.resolve(page))))
                    .as(page)
                    .containsAll(codes);
        }
    }

    private static void assertRows(Map<String, List<String>> rows, Set<String> expected, String page) {
        assertThat(rows.keySet()).as("the rows of %s", page).isNotEmpty().containsExactlyInAnyOrderElementsOf(expected);
    }

    /** Returns the names of the API's classes whose source contains the pattern. */
    private static List<String> classes(String declaration) {
        var pattern = Pattern.compile(declaration);
        return CLASSES.keySet().stream()
                .filter(name -> pattern.matcher(CLASSES.get(name)).find())
                .toList();
    }

    private static String format(Duration duration) {
        if (duration.toMillisPart() != 0) {
            return duration.toMillis() + " ms";
        }
        if (duration.toSecondsPart() != 0) {
            return duration.toSeconds() + " s";
        }
        return duration.toMinutesPart() != 0 ? duration.toMinutes() + " min" : duration.toHours() + " h";
    }

    private static String simple(String className) {
        return className.substring(className.lastIndexOf('.') + 1);
    }

    private static Set<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Path sources(String module) {
        return Source.ROOT.resolve(module).resolve("src/main/java");
    }

    private static List<Path> list(Path folder) {
        try (var files = Files.list(folder)) {
            return files.toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
