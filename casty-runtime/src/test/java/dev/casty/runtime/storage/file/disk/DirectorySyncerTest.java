package dev.casty.runtime.storage.file.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DirectorySyncerTest {
    private final AtomicInteger calls = new AtomicInteger();
    private boolean fails;

    private void sync() throws IOException {
        calls.incrementAndGet();
        if (fails) {
            throw new IOException("Invalid argument");
        }
    }

    @Test
    void aDirectoryThatCannotBeSyncedIsNotTriedAgain() throws IOException {
        fails = true;
        var names = DirectorySyncer.probe(this::sync, "/mnt/share");

        names.run();

        assertThat(calls).hasValue(1);
    }

    @Test
    void aSyncFailureAfterASuccessIsReported() {
        var names = DirectorySyncer.probe(this::sync, "/data");
        fails = true;

        assertThatThrownBy(names::run).isInstanceOf(IOException.class).hasMessage("Invalid argument");
    }
}
