package dev.casty.runtime.operations.backup;

import dev.casty.codec.CodecException;
import dev.casty.runtime.operations.backup.CutRequest.Step;
import dev.casty.runtime.storage.journal.JournalCut.Segments;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * The journals of several nodes at one instant, as a simultaneous power failure would leave them. A cluster recovers from
 * that without losing or repeating anything.
 *
 * <p>All journals are asked to pause, and are resumed only after all have answered. Those that then confirm that they were
 * still paused were all paused when the last answer arrived, so the proof needs no clocks. Any other node is left out, as
 * if the power failure had destroyed its disk.
 *
 * @param journals the segments of each node that is part of the cut
 * @param leftOut the reason for each other node
 */
record ConsistentCut(long id, SortedMap<String, Segments> journals, SortedMap<String, String> leftOut) {
    private static final int MAX_ATTEMPTS = 8;
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Cuts the journals of these nodes. Leaves a node out only after repeated attempts, or if it is no longer a member. */
    static ConsistentCut take(CutClient client, Collection<String> nodes) {
        var members = new TreeSet<>(nodes);
        for (int attempt = 1; ; attempt++) {
            var cut = attempt(client, members);
            if (cut.leftOut.isEmpty() || attempt == MAX_ATTEMPTS) {
                client.release(cut.leftOut.keySet(), cut.id);
                nodes.stream()
                        .filter(each -> !members.contains(each))
                        .forEach(each -> cut.leftOut.put(each, "it is no longer a member of the cluster"));
                return cut;
            }
            client.release(members, cut.id);
            client.sleep(RETRY_NANOS);
            members.retainAll(client.nodes());
        }
    }

    private static ConsistentCut attempt(CutClient client, Collection<String> nodes) {
        long id = client.platform().random().nextLong();
        // A single journal is consistent at any position, however long it takes to get there.
        boolean isAlone = nodes.size() == 1;
        long timeoutNanos =
                isAlone ? BackupRun.READ_TIMEOUT_NANOS : client.local().maxPauseNanos() / 2;
        try {
            var paused = client.ask(nodes, _ -> new CutRequest(Step.PAUSE, id), ConsistentCut::segments, timeoutNanos);
            var resumed = client.ask(
                    nodes,
                    _ -> new CutRequest(Step.RESUME, id),
                    answer -> CutRequest.reader(answer).unpackBoolean(),
                    BackupRun.PROBE_TIMEOUT_NANOS);
            var leftOut = new TreeMap<>(resumed.failures());
            resumed.values().forEach((node, wasPaused) -> {
                if (!wasPaused && !isAlone) {
                    leftOut.put(node, "its journal resumed before all others had paused");
                }
            });
            leftOut.putAll(paused.failures());
            paused.values().keySet().removeAll(leftOut.keySet());
            return new ConsistentCut(id, paused.values(), leftOut);
        } catch (RuntimeException e) {
            client.release(nodes, id);
            throw e;
        }
    }

    private static Segments segments(byte[] answer) {
        var in = CutRequest.reader(answer);
        var segments = new Segments(in.unpackLong(), in.unpackInt());
        if (segments.first() < 1 || segments.count() < 0 || segments.first() + segments.count() < 0) {
            throw new CodecException("it has reported the invalid range " + segments);
        }
        return segments;
    }
}
