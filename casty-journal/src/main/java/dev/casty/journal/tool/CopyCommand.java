package dev.casty.journal.tool;

import dev.casty.codec.CodecException;
import dev.casty.journal.JournalException;
import dev.casty.runtime.journal.Home;
import dev.casty.runtime.journal.StateMoves;
import dev.casty.runtime.journal.StoredStates;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Copies all actors from one journal, or from the journals of all nodes of a cluster, into an empty journal. Either all
 * actors are copied or none.
 *
 * @param options the flags given on the command line
 */
record CopyCommand(List<Place> from, Place to, Set<String> options) implements Command {
    /** Reports what would be copied, without writing anything. */
    static final String DRY_RUN = "--dry-run";
    /** Copies even the states that may be stale. */
    static final String YES = "--yes";
    /** Converts a standalone system's actors for a cluster. */
    static final String CLUSTER = "--cluster";
    /** Converts a cluster's actors for a standalone system. */
    static final String ALONE = "--alone";

    @Override
    public int run(PrintStream out) throws IOException {
        var obstacle = to.obstacle();
        if (!obstacle.isEmpty()) {
            throw new UsageException("nothing was copied: " + to.notEmptyMessage(obstacle));
        }
        var sources = new ArrayList<StoredStates>();
        try {
            for (var each : from) {
                if (isDamaged(each, sources, out)) {
                    return ExitStatus.DAMAGED;
                }
            }
            return copy(sources, out);
        } catch (JournalException | CodecException e) {
            throw new UsageException("nothing was copied: " + Text.printable(String.valueOf(e.getMessage())));
        } finally {
            sources.forEach(StoredStates::close);
        }
    }

    /** Opens a source. A file journal counts as damaged if that fails for any reason but an I/O or lock error. */
    private static boolean isDamaged(Place place, List<StoredStates> sources, PrintStream out) throws IOException {
        try {
            sources.add(place.states());
            return false;
        } catch (JournalException e) {
            if (place.isShared() || e.getCause() != null) {
                throw e;
            }
            out.println("Nothing was copied: " + Text.printable(e.getMessage()));
            out.println("`casty-journal explain " + place + "` says more");
            return true;
        }
    }

    private int copy(List<StoredStates> sources, PrintStream out) throws IOException {
        var moves = moves(sources);
        if (options.contains(DRY_RUN)) {
            var tally = new Copying(to, out).run(sources, moves, state -> {});
            say("would copy", tally, out);
            moves.doubts().forEach(each -> out.println(text(each)));
            return ExitStatus.OK;
        }
        try (var target = to.target()) {
            var copying = new Copying(to, out);
            var tally = copying.run(sources, moves, target::put);
            requireConfirmed(moves);
            copying.compare(target);
            target.finish();
            say("copied", tally, out);
            moves.doubts().forEach(each -> out.println(text(each)));
        }
        return ExitStatus.OK;
    }

    private StateMoves moves(List<StoredStates> sources) {
        boolean isOfCluster = sources.stream().anyMatch(each -> each.has(key -> !key.startsWith("/")));
        var home = options.contains(ALONE) || !isOfCluster && !options.contains(CLUSTER)
                ? Home.SYSTEM
                : to.isShared() ? Home.CLUSTER : Home.NODE;
        for (var form : to.forms()) {
            var moves = form.moves(sources, home);
            if (moves != null) {
                return moves;
            }
        }
        throw new UsageException(
                "casty-cluster is not on the class path, but is needed to read the states of cluster nodes. Use the jar"
                        + " that ends in -all.jar");
    }

    private void requireConfirmed(StateMoves moves) {
        if (!moves.doubts().isEmpty() && !options.contains(YES)) {
            throw new UsageException("nothing was copied: "
                    + moves.doubts().stream().map(CopyCommand::text).collect(Collectors.joining(". "))
                    + ". Specify the journals of all nodes, or add --yes to copy these states anyway");
        }
    }

    private void say(String what, String tally, PrintStream out) {
        out.println(what + " " + tally);
        out.println("from " + from.stream().map(Place::toString).collect(Collectors.joining(", ")) + " to " + to);
    }

    private static String text(StateMoves.Doubt doubt) {
        return Text.count(doubt.count(), "actor", "actors") + " " + doubt.what() + ": "
                + Text.printable(String.join(", ", doubt.first()))
                + (doubt.count() > doubt.first().size() ? ", ..." : "");
    }
}
