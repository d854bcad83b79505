package dev.casty.tests.reports;

import static java.util.Objects.requireNonNull;

import dev.casty.tests.fixtures.ApplicationLoader;
import dev.casty.tests.fixtures.Project;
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
    private final Map<String, ApplicationLoader> packages = new HashMap<>();

    Build(List<Program> programs, Path scratch) throws IOException {
        var project = new Project(scratch);
        for (int number : List.of(1, 2)) {
            if (number == 2) {
                deleteReplacedProjections(programs, project.schema());
            }
            var sources = new TreeMap<String, String>();
            programs.forEach(each -> sources.putAll(Sources.of(each, each.release(number))));
            var compiled = project.compile(sources).requireSuccess();
            for (var each : programs) {
                packages.put(each.id() + " " + number, ApplicationLoader.ofPackage(compiled, each.id()));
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

    ApplicationLoader classes(Program program, ReleaseShape release) {
        return requireNonNull(packages.get(program.id() + " " + release.number()));
    }

    @Override
    public void close() throws IOException {
        for (var each : packages.values()) {
            each.close();
        }
    }
}
