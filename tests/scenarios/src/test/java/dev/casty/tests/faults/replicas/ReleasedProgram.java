package dev.casty.tests.faults.replicas;

import static java.util.stream.Collectors.joining;

import dev.casty.depth.Jvm;
import dev.casty.tests.faults.NodeLog;
import dev.casty.tests.faults.Pace;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Builds {@link ReplicaNode} against a released version of Casty. */
final class ReleasedProgram {
    private static final List<Class<?>> CLASSES =
            List.of(ReplicaNode.class, Clients.class, Client.class, Guestbook.class, NodeLog.class, Pace.class);
    /** The first release has no readiness check. */
    private static final String READINESS = """
        package dev.casty.tests.faults.replicas;

        final class Readiness {
            static void await(Object system) {}
        }
        """;

    private ReleasedProgram() {}

    /**
     * Compiles the program and returns its class path.
     *
     * @param jars the directory with the released jars
     * @param folder an empty directory for the classes
     */
    static String compile(Path jars, Path folder) throws IOException, InterruptedException {
        var libraries = libraries(jars);
        var command = new ArrayList<>(List.of("-proc:full", "-cp", libraries, "-d", "" + folder));
        command.add("" + Files.writeString(folder.resolve("Readiness.java"), READINESS));
        CLASSES.forEach(each -> command.add("src/test/java/" + each.getName().replace('.', '/') + ".java"));
        Jvm.javac().run(command.toArray(String[]::new)).requireSuccess();
        return folder + File.pathSeparator + libraries;
    }

    private static String libraries(Path jars) throws IOException {
        var others = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(each -> isJar(each) && !each.getFileName().toString().startsWith("casty-") || isOfDepth(each));
        try (var released = Files.list(jars)) {
            return Stream.concat(released.filter(ReleasedProgram::isJar), others)
                    .map(each -> each.toAbsolutePath().toString())
                    .collect(joining(File.pathSeparator));
        }
    }

    private static boolean isJar(Path file) {
        return file.toString().endsWith(".jar");
    }

    private static boolean isOfDepth(Path entry) {
        return entry.getFileName().toString().startsWith("casty-depth") || entry.endsWith("depth/target/classes");
    }
}
