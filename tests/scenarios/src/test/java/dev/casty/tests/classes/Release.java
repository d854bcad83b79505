package dev.casty.tests.classes;

import static java.util.stream.Collectors.joining;

import dev.casty.depth.Jvm;
import dev.casty.tests.fixtures.Compiled;
import dev.casty.tests.fixtures.Defaults;
import dev.casty.tests.fixtures.Released;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Compiles and runs generated actors with an earlier release, in another JVM.
 *
 * @param newest the highest version of the defaults that the release has
 */
record Release(String commit, Defaults newest) {

    /** The work of the other JVM. */
    enum Task {
        COMPILE,
        RUN
    }

    /** Compiles the actors into the folder, and returns those that have no error and whose defaults it knows. */
    List<Blueprint> compile(Population population, List<Blueprint> blueprints, Path classes) throws Exception {
        var supported = blueprints.stream().filter(each -> each.defaults().compareTo(newest) <= 0);
        return select(Task.COMPILE, population, supported.toList(), classes);
    }

    /** Runs actors that this release has compiled, and returns those that equal the plain object. */
    List<Blueprint> rightOnes(Population population, List<Blueprint> blueprints, Path classes) throws Exception {
        return select(Task.RUN, population, blueprints, classes);
    }

    private List<Blueprint> select(Task task, Population population, List<Blueprint> blueprints, Path classes)
            throws Exception {
        var seeds = classes.resolve("seeds.txt");
        write(blueprints, seeds);
        var harness = Build.locationsOf(Release.class, Compiled.class).map(Path::toString);
        var classPath = Released.classPath(commit, "annotations", "runtime", "processor")
                + File.pathSeparator
                + harness.collect(joining(File.pathSeparator));
        Jvm.of(
                        classPath,
                        Release.class.getName(),
                        "-Dslf4j.internal.verbosity=ERROR",
                        "-Xms512m",
                        "-XX:TieredStopAtLevel=4")
                .run(task.name(), population.name(), classes.toString(), seeds.toString())
                .requireSuccess();
        return read(population, seeds);
    }

    /** Replaces the seeds in a file with those for which the task succeeds. */
    public static void main(String[] args) throws IOException {
        var classes = Path.of(args[2]);
        var seeds = Path.of(args[3]);
        var blueprints = read(Population.valueOf(args[1]), seeds);
        var selected = new ArrayList<Blueprint>(blueprints);
        if (Task.valueOf(args[0]) == Task.COMPILE) {
            selected.clear();
            for (var batch : Build.batches(blueprints)) {
                Build.of(batch, List.of(), classes).accepted.forEach(each -> selected.add(each.blueprint()));
            }
        } else {
            selected.removeAll(Comparison.failures(blueprints, classes).keySet());
        }
        write(selected, seeds);
    }

    private static void write(List<Blueprint> blueprints, Path file) throws IOException {
        Files.write(
                file,
                blueprints.stream().map(each -> Long.toString(each.seed())).toList());
    }

    private static List<Blueprint> read(Population population, Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .map(each -> population.blueprint(Long.parseLong(each)))
                .toList();
    }
}
