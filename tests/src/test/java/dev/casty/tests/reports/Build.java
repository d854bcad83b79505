package dev.casty.tests.reports;

import static java.util.Objects.requireNonNull;

import dev.casty.tests.docs.Compiled;
import dev.casty.tests.docs.CompiledPackage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Both releases of some programs, compiled as a user's build would, with a {@code casty.schema}. */
final class Build implements AutoCloseable {
    private final Map<String, CompiledPackage> packages = new HashMap<>();

    Build(List<Program> programs, Path scratch) throws IOException {
        var folder = Files.createTempDirectory(scratch, "programs");
        var schema = folder.resolve("casty.schema");
        for (int number : List.of(1, 2)) {
            if (number == 2) {
                deleteReplacedProjections(programs, schema);
            }
            var sources = new TreeMap<String, String>();
            programs.forEach(each -> sources.putAll(Sources.of(each, each.release(number))));
            var compiled = Compiled.withCasty(
                    Files.createDirectory(folder.resolve("release" + number)),
                    sources,
                    "-proc:full",
                    "-Acasty.schema=" + schema,
                    "-Acasty.schema.update=true");
            if (!compiled.succeeded()) {
                throw new AssertionError("release " + number + " must compile; each package is named after its seed:\n"
                        + compiled.output());
            }
            for (var each : programs) {
                packages.put(each.id() + " " + number, CompiledPackage.of(compiled, each.id()));
            }
        }
    }

    /** The schema check takes a new projection for a renamed one until the lines of the removed projection are deleted. */
    private static void deleteReplacedProjections(List<Program> programs, Path schema) throws IOException {
        var lines = new ArrayList<>(Files.readAllLines(schema));
        for (var program : programs) {
            for (var each : program.first().projections()) {
                if (program.second().has(Change.ADDS_PROJECTION)
                        && program.second().projection(each.name()).isEmpty()) {
                    lines.removeIf(line -> line.startsWith("projection:" + each.name() + " "));
                }
            }
        }
        Files.write(schema, lines);
    }

    CompiledPackage classes(Program program, ReleaseShape release) {
        return requireNonNull(packages.get(program.id() + " " + release.number()));
    }

    @Override
    public void close() throws IOException {
        for (var each : packages.values()) {
            each.close();
        }
    }
}
