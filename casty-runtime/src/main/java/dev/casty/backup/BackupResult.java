package dev.casty.backup;

import java.nio.file.Path;
import java.util.List;

/**
 * A finished backup, which {@code casty-journal restore} can restore.
 *
 * @param directory the new directory that contains all of it
 * @param nodes the nodes whose journals it contains, or the name of a system outside a cluster
 * @param missingNodes the nodes that were down or didn't respond. The backup has every actor with {@code QUORUM} or
 *     {@code ALL} regardless, but may lack those nodes' unreplicated actors, and changes of {@code ONE} actors
 * @param bytes the size of the copied journals
 * @since 0.1.0
 */
public record BackupResult(Path directory, List<String> nodes, List<String> missingNodes, long bytes) {
    public BackupResult {
        nodes = List.copyOf(nodes);
        missingNodes = List.copyOf(missingNodes);
    }
}
