package dev.casty.tests.seeded;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Jvm;
import dev.casty.depth.Seeds;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.console.ConsoleLauncher;

/**
 * Runs tests against each {@link SeededBug}, at the size that they have in CI. That takes a JVM for each bug, so CI
 * itself only checks that the bugs still apply. The other modules' tests must have been compiled.
 */
class SeededBugsTest {
    private static final String BUGS = "dev.casty.tests.seeded.SeededBug#names";
    private static final Pattern FAILED = Pattern.compile("\\[ +[1-9]\\d* tests failed");

    @TempDir
    Path folder;

    @ParameterizedTest
    @MethodSource(BUGS)
    void aBugAppliesToTheMainCode(String name) throws IOException {
        assertThat(SeededBug.named(name).compile(folder)).isNotEmptyDirectory();
    }

    @ParameterizedTest
    @MethodSource(BUGS)
    @EnabledIfSystemProperty(named = "casty.bugs", matches = ".+")
    void aTestWithoutFreshSeedsCatchesIt(String name) throws Exception {
        var bug = SeededBug.named(name);

        assertThat(fails(bug.test(), folder))
                .as("%s fails without the bug", bug.test())
                .isFalse();
        assertThat(fails(bug.test(), bug.compile(folder)))
                .as("%s fails", bug.test())
                .isTrue();
    }

    /** Only reports the result, because a search may miss a bug by chance. */
    @ParameterizedTest
    @MethodSource(BUGS)
    @EnabledIfSystemProperty(named = "casty.bugs", matches = ".+")
    void freshSeedsMayFindIt(String name) throws Exception {
        var bug = SeededBug.named(name);
        var classes = bug.compile(folder);
        for (var search : bug.searches()) {
            if (fails(search, classes)) {
                System.out.println("fresh seeds find " + name + " in " + search);
                return;
            }
        }
        System.out.println("fresh seeds miss " + name);
    }

    private static boolean fails(String test, Path patched) throws IOException, InterruptedException {
        var words = test.split(" ", -1);
        var exit = Jvm.run(command(words, patched)
                .directory(SeededBug.ROOT.resolve(words[0]).toFile()));
        boolean hasFailed = FAILED.matcher(exit.output()).find();
        if (hasFailed) {
            // Shows whether the failure is one that the bug explains.
            exit.output().lines().filter(each -> each.contains(" => ")).limit(1).forEach(System.out::println);
        } else {
            exit.requireSuccess();
        }
        return hasFailed;
    }

    private static ProcessBuilder command(String[] test, Path patched) {
        var classes = "target/test-classes";
        var others = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(each -> !each.endsWith("test-classes"));
        var member = test.length > 2 ? test[2] : "";
        boolean isProgram = member.contains("-");
        var classPath =
                Stream.concat(Stream.of(patched.toString(), classes), others).collect(joining(File.pathSeparator));
        var launcher = Jvm.of(
                classPath,
                ConsoleLauncher.class.getName(),
                "-Xms512m",
                "-XX:ReservedCodeCacheSize=240m",
                "-Dcasty.depth=deep",
                "-Dcasty.seed=" + Seeds.first(),
                "-Dcasty.shrink=0",
                "-Dcasty.program=" + (isProgram ? member : ""));
        return launcher.command(
                "execute",
                "--fail-fast",
                "--fail-if-no-tests",
                "--scan-classpath=" + classes,
                "--include-classname=.*\\." + test[1],
                "--include-methodname=.*#" + (isProgram ? "aProgramThatOnceFailed" : member) + ".*");
    }
}
