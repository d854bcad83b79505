package dev.casty.tests.rollout.conversion;

import dev.casty.depth.Jvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The service in one style, compiled. */
record Version(String style, String classPath) {
    private static final Path SOURCES = Path.of("src/test/resources/conversion");

    /** Compiles the records, which creates the schema in the folder. */
    static Version records(Path folder) throws IOException, InterruptedException {
        return compile("records", folder);
    }

    /** Compiles the methods, which checks and updates the schema in the folder. */
    static Version methods(Path folder) throws IOException, InterruptedException {
        return compile("methods", folder);
    }

    /** Returns the style that a node runs, given its name. */
    static String styleOf(String node) {
        return node.substring(0, node.indexOf('-'));
    }

    private static Version compile(String style, Path folder) throws IOException, InterruptedException {
        var casty = entries(
                ".*(casty-(annotations|processor|runtime|cluster|postgres)|slf4j-api|jspecify|javapoet|netty-).*");
        var classes = Files.createDirectory(folder.resolve(style));
        var arguments = new ArrayList<>(List.of("-proc:full", "-cp", casty, "-d", classes.toString()));
        arguments.addAll(List.of("-Acasty.schema=" + folder.resolve("casty.schema"), "-Acasty.schema.update=true"));
        for (var each : List.of(style + "/Wallet", style + "/Calls", "shared/Answer", "shared/Node")) {
            var source = classes.resolve(Path.of(each).getFileName() + ".java");
            arguments.add(
                    Files.copy(SOURCES.resolve(each + ".java.txt"), source).toString());
        }
        Jvm.javac().run(arguments.toArray(String[]::new)).requireSuccess();
        Files.copy(SOURCES.resolve("shared/logback.xml"), classes.resolve("logback.xml"));
        var libraries = entries(".*(postgresql-|logback-)[^/]*\\.jar");
        return new Version(style, String.join(File.pathSeparator, classes.toString(), casty, libraries));
    }

    private static String entries(String pattern) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(each -> each.matches(pattern))
                .collect(Collectors.joining(File.pathSeparator));
    }
}
