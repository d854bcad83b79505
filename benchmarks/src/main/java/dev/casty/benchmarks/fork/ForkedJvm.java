package dev.casty.benchmarks.fork;

import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Describes a child JVM that runs a measurement.
 *
 * @param name the name used in output and file names, such as {@code "ring-casty-1"}
 * @param options the JVM options, such as {@code "-Xmx2g"}. Without {@code -cp}, it has this JVM's class path
 * @param program the main class, which must print at least one {@link Reading}
 * @param arguments the program's arguments
 * @param timeout how long the JVM may work without a pause before its threads are dumped and it is killed
 */
public record ForkedJvm(String name, List<String> options, Class<?> program, List<String> arguments, Duration timeout) {
    /** Pekko's remoting needs this option. All subjects get it, so that their JVMs differ in nothing else. */
    public static final String OPEN_UNSAFE = "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED";

    /** Starts the JVM and waits until it exits or times out. */
    public Outcome run() throws IOException, InterruptedException {
        return Objects.requireNonNull(Alternation.run(Map.of(name, this)).get(name));
    }

    /** Starts the JVM without waiting for it. */
    public RunningJvm start() throws IOException {
        var command = new ArrayList<>(List.of(tool("java"), OPEN_UNSAFE, "-D" + ParentJvm.FORKED + "=true"));
        if (!options.contains("-cp")) {
            command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        }
        command.addAll(options);
        command.add(program.getName());
        command.addAll(arguments);
        return new RunningJvm(this, command);
    }

    /** Returns the path of a tool in the running JDK. */
    public static String tool(String name) {
        return System.getProperty("java.home") + File.separator + "bin" + File.separator + name;
    }
}
