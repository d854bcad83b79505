package dev.casty.processor.read.source;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.annotation.processing.Filer;
import javax.tools.StandardLocation;

/** The folders on disk that a compilation writes to, and those in which its module may have sources. */
public final class BuildFolders {
    private static final List<String> MODULE_MARKERS =
            List.of("pom.xml", "build.gradle", "build.gradle.kts", ".project", "casty.schema", "src");

    private static final List<String> PROJECT_MARKERS = List.of("pom.xml", "settings.gradle", "settings.gradle.kts");

    private final Filer filer;

    public BuildFolders(Filer filer) {
        this.filer = filer;
    }

    /** Returns empty if the compiler doesn't write its classes to the file system, or hides where. */
    public Optional<Path> classOutput() {
        return output(StandardLocation.CLASS_OUTPUT);
    }

    public Optional<Path> sourceOutput() {
        return output(StandardLocation.SOURCE_OUTPUT);
    }

    /** A compiler reveals a folder only through a resource in it, which need not exist. */
    private Optional<Path> output(StandardLocation location) {
        try {
            return pathOf(filer.getResource(location, "", "casty.schema").toUri())
                    .map(Path::getParent);
        } catch (IOException | IllegalArgumentException | UnsupportedOperationException hidden) {
            return Optional.empty();
        }
    }

    public static Optional<Path> pathOf(URI file) {
        return "file".equals(file.getScheme()) ? Optional.of(Path.of(file).normalize()) : Optional.empty();
    }

    /** Returns the source folders of the usual layouts: {@code src/main/java} and its siblings, or one such as {@code src}. */
    List<Path> likelySourceRoots() {
        var module = module();
        return Stream.of(
                        module.stream().map(each -> each.resolve("src/main/java")),
                        module.stream()
                                .flatMap(each -> children(each.resolve("src")))
                                .map(each -> each.resolve("java")),
                        module.stream().flatMap(BuildFolders::children),
                        module.stream(),
                        sourceOutput().stream())
                .flatMap(each -> each)
                .filter(Files::isDirectory)
                .distinct()
                .toList();
    }

    /** Returns the source folders of the other modules, which are at most two levels below the project's folder. */
    List<Path> sourceRootsOfSiblings() {
        var project = module().map(Path::getParent)
                .map(parent -> withAncestors(parent)
                        .takeWhile(each -> has(each, PROJECT_MARKERS))
                        .reduce(parent, (inner, outer) -> outer));
        return project.stream()
                .flatMap(BuildFolders::children)
                .flatMap(each -> has(each, List.of("src")) ? Stream.of(each) : children(each))
                .flatMap(each -> Stream.of(each.resolve("src/main/java"), each.resolve("src")))
                .filter(Files::isDirectory)
                .toList();
    }

    private Optional<Path> module() {
        return classOutput().map(Path::getParent).stream()
                .flatMap(BuildFolders::withAncestors)
                .filter(each -> has(each, MODULE_MARKERS))
                .findFirst();
    }

    private static Stream<Path> withAncestors(Path folder) {
        return Stream.iterate(folder, each -> each != null, Path::getParent);
    }

    private static boolean has(Path folder, List<String> anyOf) {
        return anyOf.stream().anyMatch(each -> Files.exists(folder.resolve(each)));
    }

    /** Returns the entries of a folder, sorted, or none if it can't be listed. */
    public static Stream<Path> children(Path folder) {
        try (var entries = Files.list(folder)) {
            return entries.sorted().toList().stream();
        } catch (IOException missing) {
            return Stream.empty();
        }
    }

    /** Returns the source root that contains the folder of a package. */
    public static Path withoutPackage(Path folder, String packageName) {
        var root = folder;
        for (var name : List.of(packageName.split("\\.", -1)).reversed()) {
            var parent = root.getParent();
            if (parent == null || !String.valueOf(root.getFileName()).equals(name)) {
                break;
            }
            root = parent;
        }
        return root;
    }
}
