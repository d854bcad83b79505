package dev.casty.tests.faults.replicas;

import static java.util.stream.Collectors.joining;

import dev.casty.depth.Jvm;
import dev.casty.tests.faults.NodeLog;
import dev.casty.tests.faults.Pace;
import dev.casty.tests.fixtures.Released;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Builds {@link ReplicaNode} with the previous release, and with version 1 of its defaults, which differs most. */
final class ReleasedProgram {
    private static final List<Class<?>> CLASSES =
            List.of(ReplicaNode.class, Clients.class, Client.class, Guestbook.class, NodeLog.class, Pace.class);

    private ReleasedProgram() {}

    /** Compiles the program into an empty folder, and returns its class path. */
    static String compile(Path folder) throws IOException, InterruptedException {
        var libraries = Released.classPath("annotations", "processor", "runtime", "cluster", "postgres", "testkit")
                + File.pathSeparator
                + otherLibraries();
        var command = new ArrayList<>(List.of("-proc:full", "-Acasty.defaults=1", "-cp", libraries, "-d", "" + folder));
        CLASSES.forEach(each -> command.add("src/test/java/" + each.getName().replace('.', '/') + ".java"));
        Jvm.javac().run(command.toArray(String[]::new)).requireSuccess();
        return folder + File.pathSeparator + libraries;
    }

    private static String otherLibraries() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(each -> each.matches(".*((postgresql-|logback-|casty-depth)[^/]*\\.jar|depth/target/classes)"))
                .collect(joining(File.pathSeparator));
    }
}
