package casty.samples.night;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A 4 MiB in-memory file system (tmpfs) that only this process can see. On Linux, an unprivileged user can mount one
 * inside a private namespace, so the program relaunches itself with {@code unshare}.
 */
final class SmallDisk {
    private static final String INSIDE = "casty.night.inside";
    private static final long BYTES = 4 << 20;

    private SmallDisk() {}

    /**
     * Relaunches the program in a private namespace and waits for it to exit. Returns false without doing so if this
     * process is already the relaunched one, or if namespaces are unavailable.
     */
    static boolean hasRunInside(Class<?> program) throws IOException, InterruptedException {
        if (System.getProperty(INSIDE) != null || !succeeds("unshare", "-r", "-m", "true")) {
            return false;
        }
        var java = ProcessHandle.current().info().command().orElse("java");
        var classPath = System.getProperty("java.class.path");
        new ProcessBuilder("unshare", "-r", "-m", java, "-D" + INSIDE + "=true", "-cp", classPath, program.getName())
                .inheritIO()
                .start()
                .waitFor();
        return true;
    }

    /** Mounts the file system at the given directory, and returns whether that succeeded. */
    static boolean mount(Path folder) {
        return System.getProperty(INSIDE) != null
                && succeeds("mount", "-t", "tmpfs", "-o", "size=" + BYTES, "tmpfs", folder.toString());
    }

    /** Unmounts the file system, discarding its contents. */
    static void unmount(Path folder) {
        succeeds("umount", folder.toString());
    }

    /** Fills the file system, as a log file that is never rotated would. */
    static void fill(Path folder) throws IOException {
        try (var log = Files.newOutputStream(folder.resolve("app.log"))) {
            for (var some = new byte[4096]; ; ) {
                log.write(some);
            }
        } catch (IOException full) {
            if (Files.getFileStore(folder).getUsableSpace() > 0) {
                throw full;
            }
        }
    }

    private static boolean succeeds(String... command) {
        try {
            var process = new ProcessBuilder(List.of(command))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return process.waitFor(10, TimeUnit.SECONDS) && process.exitValue() == 0;
        } catch (IOException notInstalled) {
            return false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
