package dev.casty.journal.tool.command;

import dev.casty.journal.tool.console.UsageException;
import dev.casty.journal.tool.location.JournalLocation;
import java.util.List;

/**
 * The journals in which a command changes an actor's state.
 *
 * @param locations the journals, starting with the one whose state is read
 * @param isAllNodes whether the user has confirmed that the cluster has no other journals, which none of them records
 */
public record EditTarget(List<JournalLocation> locations, boolean isAllNodes) {
    public EditTarget {
        if (locations.size() > 1 && !isAllNodes) {
            throw new UsageException(
                    "several journals must be those of all nodes of a cluster; add --all-nodes if they are");
        }
    }

    JournalLocation first() {
        return locations.getFirst();
    }
}
