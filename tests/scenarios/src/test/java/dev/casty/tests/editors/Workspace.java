package dev.casty.tests.editors;

import dev.casty.tests.editors.edits.Save;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A folder with modules in Maven's layout, each of which depends on those before it. */
final class Workspace {
    static final String CLASSES = "target/classes";
    static final String GENERATED = "target/generated-sources/annotations";

    final Path root;
    final List<String> modules;

    private final Map<String, String> sources = new HashMap<>();

    Workspace(Path root, List<String> modules) throws IOException {
        this.root = Files.createDirectories(root).toRealPath();
        this.modules = modules;
        for (var each : modules) {
            Files.createDirectories(this.root.resolve(each + "/src/main/java"));
        }
    }

    /** Writes and deletes only the sources that differ, so that the others keep their modification times. */
    void apply(Save save) throws IOException {
        for (var path : List.copyOf(sources.keySet())) {
            if (!save.files().containsKey(path)) {
                sources.remove(path);
                Files.delete(root.resolve(path));
            }
        }
        for (var each : save.files().entrySet()) {
            if (!each.getValue().equals(sources.put(each.getKey(), each.getValue()))) {
                write(each.getKey(), each.getValue());
            }
        }
    }

    void write(String path, String text) throws IOException {
        var file = root.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    List<String> dependenciesOf(String module) {
        return modules.subList(0, modules.indexOf(module));
    }

    /** Returns the files below a folder, which need not exist. */
    static List<Path> filesIn(Path folder) {
        try (var files = Files.exists(folder) ? Files.walk(folder) : Stream.<Path>empty()) {
            return files.filter(Files::isRegularFile).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
