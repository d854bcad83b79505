package dev.casty.tests.stored.reader;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterConfig;
import dev.casty.journal.FileJournal;
import dev.casty.journal.Journal;
import dev.casty.postgres.PostgresJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A copy of a stored journal, or of the journals of a cluster, which a program may change.
 *
 * @param name the name of its file in the data folder, without the extension
 * @param place its folder or JDBC URL
 * @param data the release's data folder
 */
public record StoredJournal(String name, String place, Path data) {
    /** Leaves time to repeat an ask that gets no answer. */
    static final Duration ASK_TIMEOUT = Check.PATIENCE.dividedBy(3);

    private static final int SEGMENT_BYTES = 1 << 20;

    public boolean isDatabase() {
        return place.startsWith("jdbc:");
    }

    /** Returns the path of a file in the data folder. */
    public String file(String fileName) {
        return data.resolve(fileName).toString();
    }

    /** Returns what only the writing process could know, such as delivery ids and event positions, by name. */
    public Map<String, String> facts() throws IOException {
        return Files.readAllLines(data.resolve(name + ".facts")).stream()
                .map(each -> each.split(" ", 2))
                .collect(Collectors.toMap(each -> each[0], each -> each[1]));
    }

    /** Returns a folder next to this one, which is created if necessary. It has the same facts. */
    public StoredJournal sibling(String suffix) throws IOException {
        var folder = Files.createDirectories(Path.of(place + "-" + suffix));
        return new StoredJournal(name, folder.toString(), data);
    }

    public PostgresJournal tables() {
        return PostgresJournal.at(place).timeout(Check.PATIENCE);
    }

    public Journal journal() {
        return isDatabase() ? tables() : files(Path.of(place));
    }

    /** Returns the journal of a cluster's node, whose numbers start at 1. */
    Journal journalOf(int node) {
        return isDatabase() ? tables() : files(Path.of(place, "node-" + node));
    }

    /** Returns the settings of a single process on this journal. */
    public ActorSystem.Builder process() {
        return ActorSystem.builder().journal(journal()).askTimeout(ASK_TIMEOUT);
    }

    /** Returns a cluster on this journal, whose nodes have consecutive ports. */
    public Nodes nodes(int firstPort, int size, UnaryOperator<ClusterConfig.Builder> setup) {
        return new Nodes(this, firstPort, size, setup);
    }

    private static Journal files(Path folder) {
        return FileJournal.at(folder).segmentBytes(SEGMENT_BYTES);
    }
}
