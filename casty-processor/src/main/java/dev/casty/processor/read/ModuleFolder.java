package dev.casty.processor.read;

import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.read.source.BuildFolders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.annotation.processing.Filer;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;

/**
 * The root folder of the module that a class belongs to: the nearest folder above its source that contains a schema
 * file or looks like a module. This also works for generated sources and kapt's stubs, which are in the module's build
 * folder.
 *
 * @param path the folder
 * @param sourceRoot the class's source folder, relative to the module
 */
public record ModuleFolder(Path path, Path sourceRoot) {
    /** The search stops at these, so that a module never picks up the schema file of an enclosing project. */
    private static final List<String> MARKERS =
            List.of("casty.schema", "pom.xml", "build.gradle", "build.gradle.kts", "src/main", ".git");

    /** Matches {@code test}, {@code testFixtures}, {@code integrationTest} and {@code generated-test-sources}. */
    private static final Pattern TEST_FOLDER = Pattern.compile("it|jmh|((.*[-_.])?test|.*Test)s?([-_.A-Z].*)?");

    /** Returns the module of a class, or empty if the compiler reveals no location inside a module. */
    public static Optional<ModuleFolder> of(Compilation compilation, Element type, Filer filer) {
        var packageName = compilation.elements().getPackageOf(type).getQualifiedName();
        return sourceFolder(compilation, type)
                // A package named "test" doesn't make a class a test.
                .map(folder -> BuildFolders.withoutPackage(folder, packageName.toString()))
                .or(() -> classOutput(filer)) // some compilers hide their source files
                .flatMap(ModuleFolder::above);
    }

    /**
     * Returns the module that contains the class output, if the source of the class is outside that module, as with
     * Maven's {@code <sourceDirectory>../src}.
     */
    public static Optional<ModuleFolder> ofExternalSource(Compilation compilation, Element type, Filer filer) {
        return sourceFolder(compilation, type)
                .flatMap(source -> classOutput(filer)
                        .flatMap(ModuleFolder::above)
                        .filter(module -> !source.startsWith(module.path())));
    }

    private static Optional<Path> sourceFolder(Compilation compilation, Element type) {
        // The actor of a saga is generated, possibly outside the module.
        var written = type instanceof TypeElement actor ? Sagas.behind(actor).orElse(actor) : type;
        return compilation
                .names()
                .sourceFiles()
                .locationOf(written)
                .flatMap(BuildFolders::pathOf)
                .map(Path::getParent);
    }

    private static Optional<Path> classOutput(Filer filer) {
        return new BuildFolders(filer).classOutput();
    }

    private static Optional<ModuleFolder> above(Path sourceRoot) {
        return Stream.iterate(sourceRoot, each -> each != null, Path::getParent)
                .filter(folder -> MARKERS.stream().anyMatch(each -> Files.exists(folder.resolve(each))))
                .findFirst()
                .map(folder -> new ModuleFolder(folder, folder.relativize(sourceRoot)));
    }

    /** Returns whether the class is a test source of the module. */
    public boolean isTest() {
        for (var name : sourceRoot) {
            if (name.toString().equals("main")) {
                return false;
            }
            if (TEST_FOLDER.matcher(name.toString()).matches()) {
                return true;
            }
        }
        return false;
    }
}
