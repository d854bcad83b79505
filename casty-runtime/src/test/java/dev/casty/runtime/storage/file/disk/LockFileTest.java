package dev.casty.runtime.storage.file.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.depth.Slow;
import java.io.Closeable;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A journal's lock keeps other processes out, whatever other class loaders do. */
@Slow
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "its locks belong to a handle, not to the process")
@SuppressWarnings("try") // locks are held without being used
class LockFileTest {
    @TempDir
    Path directory;

    /** Tries to lock the whole file, and holds the lock until its input ends. */
    static final class OtherProcess {
        private OtherProcess() {}

        public static void main(String[] args) throws IOException {
            try (var channel = FileChannel.open(Path.of(args[0]), StandardOpenOption.WRITE)) {
                System.out.write(channel.tryLock() == null ? 0 : 1);
                System.out.flush();
                System.in.readAllBytes();
            }
        }
    }

    private static URL locationOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    private Process startOtherProcess() throws Exception {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        Path.of(locationOf(OtherProcess.class).toURI()).toString(),
                        OtherProcess.class.getName(),
                        directory.resolve("lock").toString())
                .start();
    }

    private static void stop(Process process) throws Exception {
        process.getOutputStream().close();
        assertThat(process.waitFor()).isZero();
    }

    private boolean canOtherProcessLock() throws Exception {
        var process = startOtherProcess();
        int answer = process.getInputStream().read();
        stop(process);
        return answer == 1;
    }

    /** Lets a copy of the classes be refused twice, and returns its class loader. */
    private WeakReference<ClassLoader> refuseOtherLoader() throws Exception {
        try (var loader = new URLClassLoader(new URL[] {locationOf(DiskStorage.class)}, null)) {
            var type = loader.loadClass(DiskStorage.class.getName());
            var storage = type.getConstructor(Path.class).newInstance(directory);
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThatThrownBy(() -> type.getMethod("lock", String.class).invoke(storage, "lock"))
                        .cause()
                        .hasMessageContaining("is locked");
            }
            return new WeakReference<>(loader);
        }
    }

    private Closeable lockWholeFile() throws IOException {
        var channel = FileChannel.open(directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        assertThat(channel.tryLock()).isNotNull();
        return channel;
    }

    /** POSIX then releases the locks that this process has on the file. */
    private void openAndCloseTheLockFile() throws IOException {
        Files.readAllBytes(directory.resolve("lock"));
    }

    @Test
    void aRefusedClassLoaderLeavesTheLockInPlaceEvenWhenItIsUnloaded() throws Exception {
        try (var lock = new DiskStorage(directory).lock("lock")) {
            var loader = refuseOtherLoader();
            await().atMost(Duration.ofMinutes(1)).until(() -> {
                System.gc();
                return loader.get() == null;
            });

            assertThat(canOtherProcessLock()).isFalse();
        }
        assertThat(canOtherProcessLock()).isTrue();
    }

    @Test
    void aLockOnTheWholeFileIsLeftInPlaceAndCanBeTakenAfterIt() throws Exception {
        try (var whole = lockWholeFile()) {
            assertThatThrownBy(() -> new DiskStorage(directory).lock("lock")).hasMessageContaining("is locked");
            assertThat(canOtherProcessLock()).isFalse();
        }
        try (var lock = new DiskStorage(directory).lock("lock")) {
            assertThat(canOtherProcessLock()).isFalse();
        }
    }

    @Test
    void aLockThatWasReleasedByAccidentIsRenewed() throws Exception {
        var storage = new DiskStorage(directory);
        try (var lock = storage.lock("lock")) {
            openAndCloseTheLockFile();

            storage.renewLock();

            assertThat(canOtherProcessLock()).isFalse();
        }
    }

    @Test
    void aRenewalFailsIfAnotherProcessWasFaster() throws Exception {
        var storage = new DiskStorage(directory);
        try (var lock = storage.lock("lock")) {
            openAndCloseTheLockFile();
            var process = startOtherProcess();
            try {
                assertThat(process.getInputStream().read()).isOne();

                assertThatThrownBy(storage::renewLock).hasMessageContaining("another process has locked");
            } finally {
                stop(process);
            }
        }
    }

    @Test
    void aSharedLockKeepsWritersOut() throws Exception {
        Files.createFile(directory.resolve("lock"));
        try (var lock = LockFile.lock(directory, "lock", true)) {
            assertThat(canOtherProcessLock()).isFalse();
        }
    }
}
