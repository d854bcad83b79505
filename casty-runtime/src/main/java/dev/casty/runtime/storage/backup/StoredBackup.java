package dev.casty.runtime.storage.backup;

import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.storage.backup.BackupManifest.JournalCopy;
import dev.casty.runtime.storage.backup.BackupManifest.SegmentCopy;
import dev.casty.runtime.storage.file.disk.DiskStorage;
import dev.casty.runtime.storage.file.offline.FileJournalStates;
import dev.casty.runtime.storage.file.segment.Segment;
import dev.casty.runtime.storage.file.segment.SyncMark;
import dev.casty.runtime.storage.journal.RestoredJournal;
import dev.casty.runtime.storage.journal.StateForm;
import dev.casty.runtime.storage.journal.StateSink;
import dev.casty.runtime.storage.journal.StoredStates;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/** A backup whose files have been checked against its manifest. Nothing in its directory is ever changed. */
public final class StoredBackup {
    private final Path directory;
    private final BackupManifest manifest;

    private StoredBackup(Path directory, BackupManifest manifest) {
        this.directory = directory;
        this.manifest = manifest;
    }

    /** Returns whether a directory has the manifest or a journal of a backup, and is not a journal itself. */
    public static boolean isBackup(Path directory) {
        return !Files.exists(directory.resolve(SyncMark.NAME))
                && (Files.exists(directory.resolve(BackupManifest.FILE))
                        || Files.isDirectory(directory.resolve(JournalCopy.folderOf(1))));
    }

    /**
     * Reads and checks all files of a backup.
     *
     * @throws JournalException if the backup is incomplete, damaged, or mixed with another
     */
    public static StoredBackup verify(Path directory) throws IOException {
        var backup = new StoredBackup(directory, readManifest(directory.resolve(BackupManifest.FILE)));
        for (var each : backup.manifest.journals()) {
            backup.verify(each);
        }
        return backup;
    }

    private static BackupManifest readManifest(Path file) throws IOException {
        requireFile(file);
        try (var in = Files.newInputStream(file)) {
            return BackupManifest.parse(in.readNBytes(BackupManifest.MAX_BYTES));
        } catch (IllegalArgumentException e) {
            throw new JournalException(file + " is not a valid manifest: " + e.getMessage(), e);
        }
    }

    private void verify(JournalCopy journal) throws IOException {
        var folder = folderOf(journal);
        var listed = new HashSet<String>();
        for (var each : journal.segments()) {
            listed.add(Segment.name(each.number()));
            verify(folder.resolve(Segment.name(each.number())), each);
        }
        if (Files.notExists(folder)) {
            throw missing(folder);
        }
        for (var name : new DiskStorage(folder).list()) {
            if (Segment.isSegment(name) && !listed.contains(name)) {
                throw new JournalException(folder.resolve(name) + " is not part of the backup " + manifest.id()
                        + ". Files of several backups were mixed, or a system was started on this one");
            }
        }
    }

    private void verify(Path file, SegmentCopy expected) throws IOException {
        requireFile(file);
        if (Files.size(file) != expected.bytes() || !sha256(file).equals(expected.sha256())) {
            throw new JournalException(file + " differs from the manifest of " + manifest.id()
                    + ". It is damaged, or belongs to another backup");
        }
    }

    private static void requireFile(Path file) {
        if (Files.notExists(file) || Files.isDirectory(file)) {
            throw missing(file);
        }
    }

    private static JournalException missing(Path file) {
        return new JournalException(
                file + " is missing. The backup was interrupted, or only part of it was copied here");
    }

    private static String sha256(Path file) throws IOException {
        var digest = BackupManifest.newDigest();
        try (var in = new DigestInputStream(Files.newInputStream(file), digest)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    private Path folderOf(JournalCopy journal) {
        return directory.resolve(JournalCopy.folderOf(journal.number()));
    }

    public BackupManifest manifest() {
        return manifest;
    }

    /**
     * Restores the states one at a time, so that only their index is in memory. Blocks until they are durable.
     *
     * @param targets an empty journal for each one in the manifest
     * @param forms restores the journals of a cluster; see {@link StateForm#restore}
     * @return the lines to print
     */
    public List<String> restore(List<OpenJournal> targets, List<StateForm> forms, RandomGenerator random, Instant now) {
        var journals = new ArrayList<RestoredJournal>();
        try {
            for (var each : manifest.journals()) {
                var target = new StateSink(targets.get(journals.size()));
                journals.add(new RestoredJournal(each.node(), open(each), target));
            }
            var report =
                    manifest.isCluster() ? restoreCluster(journals, forms, random, now) : copy(journals.getFirst());
            journals.forEach(each -> each.target().flush());
            return report;
        } finally {
            journals.forEach(each -> each.source().close());
        }
    }

    private StoredStates open(JournalCopy journal) {
        return FileJournalStates.openCut(folderOf(journal), null);
    }

    private static List<String> restoreCluster(
            List<RestoredJournal> journals, List<StateForm> forms, RandomGenerator random, Instant now) {
        for (var form : forms) {
            var report = form.restore(journals, random, now);
            if (report != null) {
                return report;
            }
        }
        throw new JournalException("this is the backup of a cluster, but casty-cluster is not on the class path");
    }

    private static List<String> copy(RestoredJournal journal) {
        var count = new AtomicLong();
        journal.source().forEach((key, stored) -> {
            journal.target().put(key, stored.entries());
            count.incrementAndGet();
        });
        return List.of("states restored: " + count);
    }
}
