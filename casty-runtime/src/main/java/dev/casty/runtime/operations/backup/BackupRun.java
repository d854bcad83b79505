package dev.casty.runtime.operations.backup;

import dev.casty.backup.BackupResult;
import dev.casty.journal.FileJournal;
import dev.casty.journal.JournalException;
import dev.casty.journal.Stored;
import dev.casty.runtime.actor.host.BackupPeers;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.operations.backup.CutRequest.Step;
import dev.casty.runtime.storage.backup.BackupManifest;
import dev.casty.runtime.storage.backup.BackupWriter;
import dev.casty.runtime.storage.backup.JournalCopyWriter;
import dev.casty.runtime.storage.journal.JournalCut.Segments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes one backup, on a thread that may block. */
final class BackupRun {
    private static final Logger LOG = LoggerFactory.getLogger(BackupRun.class);

    static final long PROBE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);
    static final long READ_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final CutClient client;
    private final @Nullable BackupPeers peers;
    private final Platform platform;

    /** The reason for each node that is not in the backup. */
    private final SortedMap<String, String> leftOut = new TreeMap<>();

    /** These nodes have nothing to back up, so they aren't missing. */
    private final SortedSet<String> withoutJournal = new TreeSet<>();

    BackupRun(CutClient client, @Nullable BackupPeers peers, Platform platform) {
        this.client = client;
        this.peers = peers;
        this.platform = platform;
    }

    BackupResult run(Path parent) {
        var nodes = findJournals();
        if (!Files.isDirectory(parent)) {
            throw new JournalException("the directory for backups must exist, but " + client.self()
                    + " has no directory " + parent.toAbsolutePath());
        }
        try (var backup = BackupWriter.create(parent, newId())) {
            copy(ConsistentCut.take(client, nodes), backup);
            var missing = check(backup);
            return report(backup.directory(), backup.commit(peers != null, missing));
        } catch (IOException e) {
            throw new JournalException("the backup can't be written to " + parent + ": " + e, e);
        }
    }

    /** Names sort by time, and two backups in the same second get different ones. */
    private String newId() {
        return "casty-" + TIME.format(Instant.ofEpochMilli(platform.clock().wallMillis())) + "-"
                + HexFormat.of().toHexDigits(platform.random().nextInt());
    }

    private record Probe(boolean hasJournal, String refusal) {
        static Probe parse(byte[] answer) {
            var in = CutRequest.reader(answer);
            return new Probe(in.unpackBoolean(), in.unpackString());
        }
    }

    /** Returns the responsive nodes that have journals, so that no journal is paused in vain. */
    private List<String> findJournals() {
        var probes = client.ask(client.nodes(), _ -> new CutRequest(Step.PROBE, 0), Probe::parse, PROBE_TIMEOUT_NANOS);
        Optional.ofNullable(peers).flatMap(BackupPeers::refusal).ifPresent(reason -> {
            throw new UnsupportedOperationException(reason);
        });
        probes.values().forEach((node, probe) -> {
            if (!probe.refusal().isEmpty()) {
                throw new UnsupportedOperationException(node + " " + probe.refusal());
            } else if (!probe.hasJournal()) {
                withoutJournal.add(node);
            }
        });
        leftOut.putAll(probes.failures());
        probes.values().keySet().removeAll(withoutJournal);
        if (probes.values().isEmpty() && leftOut.isEmpty()) {
            throw new UnsupportedOperationException("there is nothing to back up, because "
                    + (peers == null ? client.self() + " has no journal" : "no node has a journal"));
        }
        return List.copyOf(probes.values().keySet());
    }

    /** Reads from all nodes in lockstep, so that the memory for one chunk of each is enough. */
    private void copy(ConsistentCut cut, BackupWriter backup) throws IOException {
        leftOut.putAll(cut.leftOut());
        var downloads = new TreeMap<String, Download>();
        try {
            for (var each : cut.journals().entrySet()) {
                downloads.put(each.getKey(), new Download(cut.id(), each.getValue(), backup.addJournal(each.getKey())));
            }
            downloads.values().removeIf(Download::isDone);
            while (!downloads.isEmpty()) {
                copyChunks(downloads, backup);
            }
        } finally {
            client.release(cut.journals().keySet(), cut.id());
        }
    }

    private void copyChunks(Map<String, Download> downloads, BackupWriter backup) throws IOException {
        var chunks = client.ask(
                downloads.keySet(),
                node -> Objects.requireNonNull(downloads.get(node)).nextRequest(),
                Function.identity(),
                READ_TIMEOUT_NANOS);
        leftOut.putAll(chunks.failures());
        for (var download : List.copyOf(downloads.values())) {
            var node = download.copy.node();
            var chunk = chunks.values().get(node);
            if (chunk == null) {
                backup.discard(download.copy);
            } else {
                download.accept(chunk);
            }
            if (chunk == null || download.isDone()) {
                downloads.remove(node);
                client.release(List.of(node), download.cut);
            }
        }
    }

    /** The progress of copying one journal. */
    private static final class Download {
        private final long cut;
        private final JournalCopyWriter copy;
        private final long end;
        private long segment;
        private int offset;

        Download(long cut, Segments segments, JournalCopyWriter copy) {
            this.cut = cut;
            this.copy = copy;
            segment = segments.first();
            end = segment + segments.count();
        }

        boolean isDone() {
            return segment == end;
        }

        CutRequest nextRequest() {
            return new CutRequest(Step.READ, cut, segment, offset);
        }

        void accept(byte[] chunk) throws IOException {
            if (chunk.length == 0) {
                copy.endSegment(segment++);
                offset = 0;
            } else if (chunk.length > FileJournal.MAX_SEGMENT_BYTES - offset) {
                throw new JournalException(
                        copy.node() + " has sent more of segment " + segment + " than a segment holds");
            } else {
                copy.append(segment, chunk);
                offset += chunk.length;
            }
        }
    }

    /** Checks that the copies can be restored, and returns the names of the nodes that they lack. */
    private List<String> check(BackupWriter backup) {
        if (backup.journals().isEmpty()) {
            throw failure("no journal could be copied");
        }
        var metadata = backup.journals().stream().map(this::verify).toList();
        var missing = new TreeSet<>(leftOut.keySet());
        if (peers != null) {
            var absent = peers.checkQuorums(metadata);
            client.await(absent, READ_TIMEOUT_NANOS);
            absent.completeExceptionally(new TimeoutException("this node's event loop did not respond"));
            if (absent.isCompletedExceptionally()) {
                throw failure(CutClient.reason(absent.exceptionNow()));
            }
            // The cluster calls a stale journal "the former journal of" its node.
            absent.join().stream()
                    .filter(name -> leftOut.keySet().stream().noneMatch(node -> name.endsWith(" " + node)))
                    .filter(name -> !withoutJournal.contains(name))
                    .forEach(missing::add);
        }
        return List.copyOf(missing);
    }

    private Map<String, Stored> verify(JournalCopyWriter copy) {
        try {
            return copy.verify(key -> peers != null && peers.isMetadata(key));
        } catch (JournalException e) {
            throw failure("the copy from " + copy.node() + " is not valid. Check that node's journal with"
                    + " `casty-journal verify`. " + e.getMessage());
        }
    }

    private JournalException failure(String reason) {
        return new JournalException("the backup has failed, because " + reason + reasonsForLeftOut());
    }

    private String reasonsForLeftOut() {
        return leftOut.entrySet().stream()
                .map(each -> ". " + each.getKey() + " was left out: " + each.getValue())
                .collect(Collectors.joining());
    }

    private BackupResult report(Path directory, BackupManifest manifest) {
        var nodes = manifest.journals().stream()
                .map(BackupManifest.JournalCopy::node)
                .toList();
        LOG.info("Backed up {} bytes from {} to {}", manifest.bytes(), nodes, directory);
        if (!manifest.missingNodes().isEmpty()) {
            LOG.warn(
                    "The backup {} lacks the journals of {}. It can be restored, but their unreplicated and ONE actors"
                            + " may be missing{}",
                    directory,
                    manifest.missingNodes(),
                    reasonsForLeftOut());
        }
        return new BackupResult(directory, nodes, manifest.missingNodes(), manifest.bytes());
    }
}
