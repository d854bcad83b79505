import com.palantir.javaformat.java.Formatter;
import com.palantir.javaformat.java.FormatterException;
import com.palantir.javaformat.java.JavaFormatterOptions;
import com.palantir.javaformat.java.JavaFormatterOptions.Style;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks or applies the project's code format: {@code java Format.java (check|apply)[-changed] root}. */
final class Format {
    private static final Set<String> NOT_OURS = Set.of("target", ".git");
    private static final Path COMPILED_BY_TESTS = Path.of("src", "test", "resources");

    private final Formatter formatter = Formatter.createFormatter(
            JavaFormatterOptions.builder().style(Style.PALANTIR).build());

    public static void main(String[] arguments) throws IOException {
        var apply = arguments[0].startsWith("apply");
        var root = Path.of(arguments[1]).toRealPath();
        var format = new Format();
        var sources = arguments[0].endsWith("-changed") ? changedSources(root) : sources(root);
        var unformatted = sources.parallelStream()
                .filter(source -> !format.isFormatted(source, apply))
                .toList();
        if (unformatted.isEmpty()) {
            return;
        }
        System.err.println("Not formatted:");
        unformatted.forEach(source -> System.err.println("  " + root.relativize(source)));
        System.err.println(
                apply ? "The formatter cannot read them." : "Run .ci/format --all and commit what it changes.");
        System.exit(1);
    }

    /** Returns false if the source can't be parsed, or if it is unformatted and {@code apply} is false. */
    private boolean isFormatted(Path source, boolean apply) {
        try {
            var text = Files.readString(source);
            var formatted = formatter.formatSourceAndFixImports(text);
            if (formatted.equals(text)) {
                return true;
            }
            if (apply) {
                Files.writeString(source, formatted);
                System.out.println(source);
            }
            return apply;
        } catch (IOException | FormatterException e) {
            System.err.println(source + ": " + e.getMessage());
            return false;
        }
    }

    /**
     * Returns the sources that differ from the upstream branch, or from main if there is none. Without Git, returns
     * all.
     */
    private static List<Path> changedSources(Path root) throws IOException {
        var changed = differingFrom(root, "@{upstream}").or(() -> differingFrom(root, "main"));
        var untracked = git(root, "ls-files", "--others", "--exclude-standard");
        if (changed.isEmpty() || untracked.isEmpty()) {
            return sources(root);
        }
        return sources(root).stream()
                .filter(each -> changed.get().contains(each) || untracked.get().contains(each))
                .toList();
    }

    private static Optional<Set<Path>> differingFrom(Path root, String branch) {
        return git(root, "diff", "--name-only", "--relative", "--merge-base", branch);
    }

    /** Returns the files that a Git command lists, or nothing if it fails. */
    private static Optional<Set<Path>> git(Path root, String... arguments) {
        var command = new ArrayList<>(List.of("git", "-c", "core.quotePath=false"));
        command.addAll(List.of(arguments));
        try {
            var git = new ProcessBuilder(command)
                    .directory(root.toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            var names = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return git.waitFor() == 0
                    ? Optional.of(names.lines().map(root::resolve).collect(Collectors.toSet()))
                    : Optional.empty();
        } catch (IOException | InterruptedException noGit) {
            return Optional.empty();
        }
    }

    private static List<Path> sources(Path root) throws IOException {
        var sources = new ArrayList<Path>();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return NOT_OURS.contains(directory.getFileName().toString()) || directory.endsWith(COMPILED_BY_TESTS)
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(".java")) {
                    sources.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        sources.sort(null);
        return sources;
    }
}
