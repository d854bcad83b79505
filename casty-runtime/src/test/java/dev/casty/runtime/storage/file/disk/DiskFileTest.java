package dev.casty.runtime.storage.file.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskFileTest {
    /** On Windows, another thread completes each operation. Here it starts only once the caller is waiting. */
    @Test
    void anInterruptDoesNotEndTheWaitForAWrite(@TempDir Path directory) throws IOException {
        var path = Files.createFile(directory.resolve("file"));
        var caller = Thread.currentThread();
        try (var port = Executors.newSingleThreadExecutor();
                var channel = AsynchronousFileChannel.open(path, Set.of(StandardOpenOption.WRITE), port)) {
            var file = new DiskFile(path, channel, FileIdentity.inDirectory(path));
            caller.interrupt();
            port.execute(() -> {
                while (caller.isInterrupted() || caller.getState() == Thread.State.RUNNABLE) {
                    LockSupport.parkNanos(100_000);
                }
            });

            file.write(ByteBuffer.wrap(new byte[] {7}), 0);

            assertThat(Thread.interrupted()).isTrue();
        }
        assertThat(path).hasBinaryContent(new byte[] {7});
    }
}
