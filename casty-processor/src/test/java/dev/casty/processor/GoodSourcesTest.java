package dev.casty.processor;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.casty.ActorSystem;
import dev.casty.depth.Slow;
import dev.casty.spi.ActorType;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Compiles the valid programs in {@code good}, one per folder, and runs the generated code.
 *
 * <p>The assertions about each program are in the resource folder {@code drivers}, because they can only be compiled
 * after the processor has run. A driver is a class in the program's package. Each of its {@code @Test} methods becomes
 * a test here, and may take an {@link ActorSystem} as its parameter.
 *
 * <p>All programs share one compiler run, so their qualified class names must be distinct.
 */
class GoodSourcesTest {
    private static final Path PROGRAMS = Path.of("src/test/resources/good");
    private static final Path DRIVERS = Path.of("src/test/resources/drivers");

    private static Path classes;
    private static Compiled programs;
    private static URLClassLoader loader;

    @BeforeAll
    static void compilePrograms(@TempDir Path out) throws IOException {
        classes = out;
        programs = compileCleanly(Compiler.JAVAC, PROGRAMS, out);
        loader = new URLClassLoader(new URL[] {out.toUri().toURL()}, GoodSourcesTest.class.getClassLoader());
    }

    @AfterAll
    static void closeLoader() throws IOException {
        if (loader != null) {
            loader.close();
        }
    }

    /** One file of each kind is compared in full, so that a reviewer sees how the generated code reads. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "shop/CartRef.java",
                "shop/CartContext.java",
                "shop/CartDispatch.java",
                "du/ShopContext.java",
                "du/ShopDispatch.java",
                "ho/ThumbnailsPool.java",
                "m/WalletRef.java",
                "m/WalletOp.java",
                "u/Observers_OpenRef.java"
            })
    void generatedSourceMatchesItsGoldenFile(String path) throws IOException {
        assertThat(programs.generated()).containsKey(path);
        Expected.check(
                Path.of(path).getFileName().toString(), programs.generated().getOrDefault(path, ""));
    }

    /** Users commit these schemas, and later builds compare against them. */
    @Test
    void schemasAreStable() throws IOException {
        var schemas = generated(".schema")
                .map(path -> "# " + path + "\n" + programs.generated().get(path));
        Expected.check("schemas.txt", schemas.collect(joining("\n")));
    }

    @Test
    void storedAndSentNamesAndSignaturesAreStable() throws Exception {
        var formats = actorTypes().stream().map(WireFormats::describe);
        Expected.check("wire-formats.txt", formats.collect(joining("\n")));
    }

    @Test
    void refsAndContextsArePublicOnlyIfTheirActorIsAccessible() throws Exception {
        for (var type : actorTypes()) {
            var prefix = type.getClass().getName().replaceFirst("Dispatch$", "");
            for (var name : List.of(prefix + "Ref", prefix + "Context")) {
                assertThat(isAccessible(loader.loadClass(name))).as(name).isEqualTo(isAccessible(type.actorClass()));
            }
            assertThat(type.getClass()).isPackagePrivate();
        }
    }

    @TestFactory
    Stream<DynamicTest> generatedCodeRuns() throws Exception {
        var drivers = sourcesUnder(DRIVERS);
        var classPath = Stream.concat(
                        Stream.of(classes),
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                                .map(Path::of))
                .toList();
        var result = Compiler.JAVAC.compile(drivers, classes, classPath, List.of(), List.of("-proc:none"));
        assertThat(result.crash()).isEmpty();
        assertThat(result.diagnostics()).isEmpty();

        var tests = new ArrayList<Method>();
        for (var source : drivers) {
            var methods = Stream.of(load(DRIVERS.relativize(source).toString()).getDeclaredMethods())
                    .filter(method -> method.isAnnotationPresent(Test.class))
                    .sorted(Comparator.comparing(Method::getName))
                    .toList();
            assertThat(methods).as("tests in %s", source).isNotEmpty();
            tests.addAll(methods);
        }
        return tests.stream().map(test -> dynamicTest(test.getName(), () -> run(test)));
    }

    /** Also shows that no program depends on another, and that the output is the same in every run. */
    @Slow
    @ParameterizedTest
    @EnumSource(Compiler.class)
    void eachProgramCompiledAloneGeneratesTheSameFiles(Compiler compiler, @TempDir Path out) throws IOException {
        var generated = new TreeMap<String, String>();
        try (var folders = Files.list(PROGRAMS)) {
            for (var program : folders.toList()) {
                generated.putAll(compileCleanly(compiler, program, out.resolve(program.getFileName()))
                        .generated());
            }
        }
        assertThat(generated.keySet()).isEqualTo(programs.generated().keySet());
        if (compiler == Compiler.ECJ) {
            // With ECJ, codecs don't use Kotlin's default values.
            generated.remove("casty/samples/kotlin/CartDispatch.java");
        }
        generated.forEach((path, text) ->
                assertThat(text).as(path).isEqualTo(programs.generated().get(path)));
    }

    private static Compiled compileCleanly(Compiler compiler, Path folder, Path out) throws IOException {
        var result = compiler.compile(sourcesUnder(folder), out, Compiler.libraries());
        assertThat(result.crash()).isEmpty();
        assertThat(result.problems()).as("%s of %s", compiler, folder).isEmpty();
        assertThat(result.generated()).as("%s of %s", compiler, folder).isNotEmpty();
        return result;
    }

    private static void run(Method test) {
        var driver = ReflectionSupport.newInstance(test.getDeclaringClass());
        if (test.getParameterCount() == 0) {
            ReflectionSupport.invokeMethod(test, driver);
            return;
        }
        try (var system = ActorSystem.create()) {
            ReflectionSupport.invokeMethod(test, driver, system);
        }
    }

    private static List<ActorType<?, ?>> actorTypes() throws ReflectiveOperationException {
        var types = new ArrayList<ActorType<?, ?>>();
        for (var path : generated("Dispatch.java").toList()) {
            var field = load(path).getDeclaredField("TYPE");
            field.setAccessible(true);
            types.add((ActorType<?, ?>) field.get(null));
        }
        return types;
    }

    private static Stream<String> generated(String suffix) {
        return programs.generated().keySet().stream().filter(path -> path.endsWith(suffix));
    }

    private static Class<?> load(String sourcePath) throws ClassNotFoundException {
        return loader.loadClass(sourcePath.replaceFirst("\\.java$", "").replace(File.separatorChar, '.'));
    }

    private static boolean isAccessible(Class<?> type) {
        var outer = type.getEnclosingClass();
        return Modifier.isPublic(type.getModifiers()) && (outer == null || isAccessible(outer));
    }

    static List<Path> sourcesUnder(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .sorted()
                    .toList();
        }
    }
}
