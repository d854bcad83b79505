package dev.casty.runtime.storage.file;

import dev.casty.runtime.storage.file.disk.DiskFullException;
import dev.casty.runtime.storage.file.disk.Storage;
import dev.casty.runtime.storage.file.disk.StorageFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * In-memory storage that simulates a crash at any step, after which unsynced writes may be complete, partial, reordered
 * or lost. Every operation is one step, and {@link #afterCrash} creates the disk that a restart finds. Thread-safe,
 * because the journal may be preallocating a segment while a test inspects the storage.
 */
public final class CrashingStorage implements Storage {
    /** A file's bytes, and the unsynced writes that may or may not have reached the disk. */
    private static final class Disk {
        private byte[] durable = new byte[0];
        private byte[] visible = new byte[0];
        private final List<Write> pending = new ArrayList<>();
        /** The pending writes that completed before the crash. */
        private final List<Write> ended = new ArrayList<>();
        /** Whether a sync has failed, so that the next one no longer persists everything visible. */
        private boolean forgotten;

        void force() {
            if (forgotten) {
                pending.forEach(each -> durable = apply(durable, each, 0, each.bytes().length));
            } else {
                durable = visible.clone();
            }
            pending.clear();
            ended.clear();
        }

        /** Keeps the unsynced writes visible, but excludes them from all later syncs. */
        void forget() {
            forgotten = true;
            pending.clear();
            ended.clear();
        }

        Disk afterKill() {
            var copy = new Disk();
            copy.durable = durable.clone();
            copy.visible = visible.clone();
            copy.pending.addAll(ended);
            copy.ended.addAll(ended);
            copy.forgotten = forgotten;
            return copy;
        }

        /** Applies all writes, including the one during which the machine crashed. */
        byte[] seenAfterCrash() {
            var bytes = durable;
            for (var write : pending) {
                bytes = apply(bytes, write, 0, write.bytes().length);
            }
            return bytes;
        }
    }

    private record Write(long position, byte[] bytes) {}

    private final Map<String, Disk> names = new TreeMap<>();
    /** The directory at the last sync, and after each change since. */
    private final List<Map<String, Disk>> namesSinceSync = new ArrayList<>(List.of(Map.of()));
    /** The number of trailing directory changes that were in progress at the crash. */
    private int uncertainNames;

    private int steps;
    private int stopAt = Integer.MAX_VALUE;
    private @Nullable String failing;
    private boolean failsOnce;
    private boolean locked;
    private int openFiles;
    private long capacity = Long.MAX_VALUE;
    private boolean copyOnWrite;
    private int reads;
    private long unreadable = -1;

    /** Crashes the machine at this step, so that it and all later steps fail. */
    synchronized CrashingStorage stopAt(int step) {
        stopAt = step;
        return this;
    }

    /**
     * Makes an operation fail from now on: {@code read}, {@code write}, {@code force}, {@code rename}, or {@code open}
     * of a new file. Null ends the failure.
     */
    synchronized void fail(@Nullable String operation) {
        failing = operation;
        failsOnce = false;
    }

    /** Makes an operation fail once, like a sync that reports an error and then drops the unwritten data. */
    synchronized void failOnce(String operation) {
        failing = operation;
        failsOnce = true;
    }

    /** Makes the byte at this offset of every file unreadable. */
    public synchronized void unreadableAt(long offset) {
        unreadable = offset;
    }

    /** Returns the number of reads so far. */
    public synchronized int reads() {
        return reads;
    }

    synchronized int steps() {
        return steps;
    }

    synchronized boolean hasStopped() {
        return steps >= stopAt;
    }

    /** Limits the disk to this many bytes. */
    synchronized CrashingStorage capacity(long bytes) {
        capacity = bytes;
        return this;
    }

    /** Makes overwrites fail too while {@link #capacity} is zero, after writing half of their bytes. */
    synchronized CrashingStorage copyOnWrite() {
        copyOnWrite = true;
        return this;
    }

    /** Returns the number of open files, counting the lock. */
    synchronized int openFiles() {
        return openFiles + (locked ? 1 : 0);
    }

    private void step(String operation) throws IOException {
        if (++steps >= stopAt) {
            throw new IOException("the machine has stopped");
        }
        if (operation.equals(failing)) {
            failing = failsOnce ? null : failing;
            throw new IOException("simulated failure of " + operation);
        }
    }

    /** Returns the disk after a crash, with a random selection of the unsynced writes. */
    synchronized CrashingStorage afterCrash(RandomGenerator random) {
        var found = new CrashingStorage();
        var kept = namesSinceSync.get(random.nextInt(namesSinceSync.size()));
        kept.forEach((name, disk) -> found.put(name, torn(disk, random)));
        return found;
    }

    /**
     * Returns all possible disks after a crash, within two bounds: only one file is torn while the others have all or
     * none of their unsynced writes, and earlier writes survive only as a prefix.
     */
    Stream<CrashingStorage> afterAnyCrash() {
        return namesSinceSync.stream()
                .flatMap(kept -> kept.keySet().stream()
                        .flatMap(torn -> outcomes(kept.get(torn))
                                .flatMap(bytes -> Stream.of(true, false).map(all -> {
                                    var found = new CrashingStorage();
                                    kept.forEach((name, disk) -> found.put(
                                            name,
                                            name.equals(torn) ? bytes : all ? disk.seenAfterCrash() : disk.durable));
                                    return found;
                                }))));
    }

    /** Tears a file's last write at every byte, keeping its head or its tail, with and without the earlier writes. */
    private static Stream<byte[]> outcomes(Disk disk) {
        if (disk.pending.isEmpty()) {
            return Stream.of(disk.durable);
        }
        var states = new ArrayList<byte[]>(List.of(disk.durable));
        disk.pending.forEach(write -> states.add(apply(states.getLast(), write, 0, write.bytes().length)));
        var last = disk.pending.getLast();
        var torn = Stream.of(states.get(states.size() - 2), disk.durable)
                .distinct()
                .flatMap(before -> IntStream.rangeClosed(0, last.bytes().length)
                        .boxed()
                        .flatMap(cut ->
                                Stream.of(apply(before, last, 0, cut), apply(before, last, cut, last.bytes().length))));
        return Stream.concat(some(states), torn);
    }

    private static Stream<byte[]> some(List<byte[]> states) {
        int count = states.size();
        return count <= 6
                ? states.stream()
                : Stream.of(0, 1, 2, count / 2, count - 2, count - 1).map(states::get);
    }

    /** Returns the disk after the process is killed. All writes are visible, but unsynced ones may still be lost. */
    synchronized CrashingStorage afterKill() {
        var found = new CrashingStorage();
        var copies = new IdentityHashMap<Disk, Disk>();
        found.names.putAll(copy(names, copies));
        found.namesSinceSync.clear();
        namesSinceSync
                .subList(0, namesSinceSync.size() - uncertainNames)
                .forEach(each -> found.namesSinceSync.add(copy(each, copies)));
        return found;
    }

    private static Map<String, Disk> copy(Map<String, Disk> names, Map<Disk, Disk> copies) {
        var copied = new TreeMap<String, Disk>();
        names.forEach((name, disk) -> copied.put(name, copies.computeIfAbsent(disk, Disk::afterKill)));
        return copied;
    }

    private static byte[] torn(Disk disk, RandomGenerator random) {
        var bytes = disk.durable.clone();
        for (var write : disk.pending) {
            switch (random.nextInt(4)) {
                case 0 -> {}
                case 1 -> bytes = apply(bytes, write, 0, write.bytes().length);
                case 2 -> bytes = apply(bytes, write, 0, random.nextInt(write.bytes().length + 1));
                default -> bytes = apply(bytes, write, random.nextInt(write.bytes().length + 1), write.bytes().length);
            }
        }
        return bytes;
    }

    private static byte[] apply(byte[] bytes, Write write, int from, int to) {
        var result = Arrays.copyOf(bytes, (int) Math.max(bytes.length, write.position() + to));
        System.arraycopy(write.bytes(), from, result, (int) write.position() + from, Math.max(0, to - from));
        return result;
    }

    private void put(String name, byte[] bytes) {
        var disk = new Disk();
        disk.durable = bytes;
        disk.visible = bytes.clone();
        names.put(name, disk);
        forceNames();
    }

    private void forceNames() {
        namesSinceSync.clear();
        noteNames();
    }

    private void noteNames() {
        namesSinceSync.add(new TreeMap<>(names));
    }

    /** Returns the mutable bytes of each file. */
    synchronized Map<String, byte[]> contents() {
        var contents = new HashMap<String, byte[]>();
        names.forEach((name, disk) -> contents.put(name, disk.visible));
        return contents;
    }

    /** Creates a disk with these files. */
    static CrashingStorage of(Map<String, byte[]> contents) {
        var storage = new CrashingStorage();
        contents.forEach((name, bytes) -> storage.put(name, bytes.clone()));
        return storage;
    }

    @Override
    public synchronized List<String> list() {
        return List.copyOf(names.keySet());
    }

    @Override
    public synchronized StorageFile open(String name) throws IOException {
        step(names.containsKey(name) ? "reopen" : "open");
        if (!names.containsKey(name)) {
            names.put(name, new Disk());
            noteNames();
        }
        return new OpenFile(names.get(name));
    }

    @Override
    public synchronized void rename(String from, String to) throws IOException {
        var before = new TreeMap<>(names);
        names.put(to, names.remove(from));
        changeNames("rename", before);
    }

    @Override
    public synchronized void delete(String name) throws IOException {
        var before = new TreeMap<>(names);
        names.remove(name);
        changeNames("delete", before);
    }

    /** A crash at this step may or may not apply the change, whereas a simulated failure never does. */
    private void changeNames(String operation, Map<String, Disk> before) throws IOException {
        noteNames();
        try {
            step(operation);
        } catch (IOException e) {
            names.clear();
            names.putAll(before);
            if (steps < stopAt) {
                namesSinceSync.removeLast();
            } else {
                uncertainNames++;
            }
            throw e;
        }
    }

    @Override
    public synchronized void force() throws IOException {
        step("force");
        forceNames();
    }

    @Override
    public Closeable lock(String name) throws IOException {
        if (locked) {
            throw new IOException(name + " is locked");
        }
        locked = true;
        return () -> locked = false;
    }

    @Override
    public String describe(String name) {
        return "disk/" + name;
    }

    private final class OpenFile implements StorageFile {
        private final Disk disk;

        private boolean closed;

        OpenFile(Disk disk) {
            this.disk = disk;
            openFiles++;
        }

        @Override
        public void write(ByteBuffer bytes, long position) throws IOException {
            synchronized (CrashingStorage.this) {
                var copy = new byte[bytes.remaining()];
                bytes.get(copy);
                var write = new Write(position, copy);
                checkRoom(position + copy.length);
                checkRoomToOverwrite(write);
                disk.pending.add(write);
                step("write");
                disk.ended.add(write);
                disk.visible = apply(disk.visible, write, 0, copy.length);
            }
        }

        private void checkRoomToOverwrite(Write write) throws IOException {
            boolean again = disk.pending.stream().anyMatch(each -> each.position() == write.position());
            if (copyOnWrite && capacity == 0 && !again) {
                var half = new Write(write.position(), Arrays.copyOf(write.bytes(), write.bytes().length / 2));
                disk.pending.add(half);
                disk.ended.add(half);
                disk.visible = apply(disk.visible, half, 0, half.bytes().length);
                throw new DiskFullException(new IOException("No space left on device"));
            }
        }

        private void checkRoom(long end) throws IOException {
            long used = names.values().stream()
                    .mapToLong(each -> each.visible.length)
                    .sum();
            if (end > disk.visible.length && used + end - disk.visible.length > capacity) {
                throw new DiskFullException(new IOException("No space left on device"));
            }
        }

        @Override
        public void read(ByteBuffer bytes, long position) throws IOException {
            synchronized (CrashingStorage.this) {
                reads++;
                if ("read".equals(failing) || position <= unreadable && unreadable < position + bytes.remaining()) {
                    throw new IOException("simulated failure of read");
                }
                int count = (int) Math.max(0, Math.min(bytes.remaining(), disk.visible.length - position));
                bytes.put(disk.visible, (int) Math.min(position, disk.visible.length), count);
            }
        }

        @Override
        public long size() {
            synchronized (CrashingStorage.this) {
                return disk.visible.length;
            }
        }

        @Override
        public void force() throws IOException {
            synchronized (CrashingStorage.this) {
                boolean forgets = failsOnce && "force".equals(failing);
                try {
                    step("force");
                    disk.force();
                } finally {
                    if (forgets) {
                        disk.forget();
                    }
                }
            }
        }

        @Override
        public void close() {
            synchronized (CrashingStorage.this) {
                openFiles -= closed ? 0 : 1;
                closed = true;
            }
        }
    }
}
