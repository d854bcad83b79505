package dev.casty.benchmarks.keyed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;

/** The lower bound: a map that keeps every key in memory, and a log with group commit that is never compacted. */
final class LoggedMap implements Store {
    private final Map<String, String> values = new ConcurrentHashMap<>();
    private final BlockingQueue<Write> pending = new LinkedBlockingQueue<>();
    private final FileChannel log;

    private record Write(String key, String value, CompletableFuture<Boolean> stored) {}

    LoggedMap(Path folder) throws IOException {
        log = FileChannel.open(folder.resolve("log"), CREATE_NEW, WRITE);
        Thread.ofPlatform().daemon().name("log").start(this::commitForever);
    }

    @Override
    public void put(String key, String value) {
        var write = new Write(key, value, new CompletableFuture<>());
        pending.add(write);
        write.stored.join();
    }

    @Override
    public String get(String key) {
        return values.getOrDefault(key, "");
    }

    private void commitForever() {
        while (true) {
            var group = new ArrayList<Write>();
            try {
                group.add(pending.take());
                pending.drainTo(group);
                commit(group);
            } catch (IOException e) {
                group.forEach(each -> each.stored.completeExceptionally(e));
            } catch (InterruptedException _) {
                return;
            }
        }
    }

    private void commit(List<Write> group) throws IOException {
        var lines = new StringBuilder();
        group.forEach(
                each -> lines.append(each.key).append('=').append(each.value).append('\n'));
        var bytes = ByteBuffer.wrap(lines.toString().getBytes(UTF_8));
        while (bytes.hasRemaining()) {
            log.write(bytes);
        }
        log.force(false);
        for (var each : group) {
            values.put(each.key, each.value);
            each.stored.complete(true);
        }
    }
}
