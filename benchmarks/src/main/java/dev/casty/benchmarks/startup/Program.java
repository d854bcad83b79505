package dev.casty.benchmarks.startup;

import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.limit.LimitFirstAnswer;
import java.io.File;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The programs whose startup is measured, with default JVM flags and only the jars that a Casty user has. */
enum Program {
    /** The baseline for any program. */
    EMPTY("an empty `main`", Nothing.class, false),
    /** The baseline for a program that prints. */
    LINE("a `main` that prints a line", PrintedLine.class, false),
    /** A hand-written actor on a thread pool. */
    LIMIT("a hand-written actor", LimitFirstAnswer.class, false),
    /** Casty with SLF4J but no logging backend. */
    CASTY("Casty without logback", FirstAnswer.class, false),
    /** Casty with Logback, which many applications load anyway when they first log. */
    CASTY_LOGBACK("Casty with logback", FirstAnswer.class, true);

    private static final String LOGBACK = "logback";
    private static final List<String> USER_JARS = List.of("casty-", "slf4j-api", LOGBACK);

    private final String title;
    private final Class<?> main;
    private final boolean logback;

    Program(String title, Class<?> main, boolean logback) {
        this.title = title;
        this.main = main;
        this.logback = logback;
    }

    /** Returns the label used in result tables. */
    String title() {
        return title;
    }

    /** Returns the command line that starts the program. */
    List<String> command() {
        return List.of(ForkedJvm.tool("java"), "-cp", classPath(), main.getName());
    }

    /** Returns the first character that the program must print, or -1 if it prints nothing. */
    int answer() {
        return this == EMPTY ? -1 : '1';
    }

    /** Excludes the peers' jars, which would otherwise also be scanned for logging backends. */
    private String classPath() {
        var own = Path.of(URI.create(
                main.getProtectionDomain().getCodeSource().getLocation().toString()));
        Predicate<String> isOwn = entry -> Path.of(entry).equals(own);
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(isOwn.or(entry -> USER_JARS.stream().anyMatch(entry::contains)))
                .filter(entry -> logback || !entry.contains(LOGBACK))
                .collect(Collectors.joining(File.pathSeparator));
    }
}
