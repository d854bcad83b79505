package casty.samples.kafka;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A JVM with this program's class path and a heap of 256 MB, which appends its output to a file. */
final class JavaProcess implements AutoCloseable {
    private final ProcessBuilder builder;
    private Process process;

    JavaProcess(Path log, String... mainClassAndArguments) throws IOException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        builder = new ProcessBuilder(java, "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        builder.command().addAll(List.of(mainClassAndArguments));
        start();
    }

    private void start() throws IOException {
        process = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    }

    void awaitSuccess() throws IOException, InterruptedException {
        if (process.waitFor() != 0) {
            throw new IOException(builder.command() + " failed; see "
                    + builder.redirectOutput().file());
        }
    }

    void killAndRestart() throws IOException {
        close();
        start();
    }

    /** Kills the process, as {@code kill -9} does. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
