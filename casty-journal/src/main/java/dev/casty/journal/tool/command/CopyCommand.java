package dev.casty.journal.tool.command;

import dev.casty.codec.CodecException;
import dev.casty.journal.JournalException;
import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.UsageException;
import dev.casty.journal.tool.location.DatabaseStates;
import dev.casty.journal.tool.location.JournalLocation;
import dev.casty.journal.tool.location.StatesWithEvents;
import dev.casty.runtime.storage.journal.StateConverter;
import dev.casty.runtime.storage.journal.StoredStates;
import dev.casty.runtime.storage.journal.TargetJournalKind;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Copies all actors from one journal, or from the journals of all nodes of a cluster, into an empty journal. Either all
 * actors are copied or none.
 *
 * @param options the flags given on the command line
 */
public record CopyCommand(List<JournalLocation> from, JournalLocation to, Set<String> options) implements Command {
    /** Reports what would be copied, without writing anything. */
    static final String DRY_RUN = "--dry-run";
    /** Copies even the states that may be stale, or that would lose request ids or outbox messages. */
    static final String YES = "--yes";
    /** Converts a standalone system's actors for a cluster. */
    static final String CLUSTER = "--cluster";
    /** Converts a cluster's actors for a standalone system. */
    static final String ALONE = "--alone";

    @Override
    public int run(PrintStream out) throws IOException {
        var existing = to.firstOccupant();
        if (!existing.isEmpty()) {
            throw new UsageException("nothing was copied: " + to.notEmptyMessage(existing));
        }
        var sources = new ArrayList<StoredStates>();
        try {
            try (var step = to.progress().begin("opening", "journals", from.size())) {
                for (var each : from) {
                    if (isDamaged(each, sources, out)) {
                        return ExitStatus.DAMAGED;
                    }
                    step.advance(1);
                }
            }
            return copy(sources, out);
        } catch (JournalException | CodecException e) {
            throw new UsageException("nothing was copied: " + Text.printable(e.getMessage()));
        } finally {
            sources.forEach(StoredStates::close);
        }
    }

    /** Opens a source. A file journal counts as damaged if that fails for any reason but an I/O or lock error. */
    private static boolean isDamaged(JournalLocation location, List<StoredStates> sources, PrintStream out)
            throws IOException {
        try {
            sources.add(location.states());
            return false;
        } catch (JournalException e) {
            if (location.isShared() || e.getCause() != null) {
                throw e;
            }
            out.println("Nothing was copied: " + Text.printable(e.getMessage()));
            out.println("`casty-journal explain " + location + "` has the details");
            return true;
        }
    }

    private int copy(List<StoredStates> sources, PrintStream out) throws IOException {
        var kind = targetKind(sources);
        var requests = new RequestCopier(sources, to, kind);
        var states = withLoggedEvents(requests.states(), sources);
        var converter = converter(states, kind);
        if (options.contains(DRY_RUN)) {
            var totals = new StateCopier(to).run(states, converter, state -> {});
            printSummary("would copy", totals, out);
        } else {
            try (var target = to.target()) {
                var copier = new StateCopier(to);
                var totals = copier.run(states, converter, target::put);
                requireConfirmed(converter.warnings(), "Specify the journals of all nodes");
                requireConfirmed(requests.warnings(), "Wait until they have expired, copy into PostgreSQL");
                requireDrainedOutboxes(sources);
                copier.verify(target);
                requests.copy(target);
                target.commit();
                printSummary("copied", totals, out);
            }
        }
        converter.warnings().forEach(each -> out.println(text(each)));
        requests.warnings().forEach(each -> out.println(text(each)));
        for (var each : sources) {
            if (each instanceof DatabaseStates tables) {
                warnOfOtherTables(tables, out);
            }
        }
        return ExitStatus.OK;
    }

    private void requireDrainedOutboxes(List<StoredStates> sources) {
        long waiting = sources.stream()
                .mapToLong(each ->
                        each instanceof DatabaseStates tables ? tables.reading().outboxMessages() : 0)
                .sum();
        if (waiting > 0 && !options.contains(YES)) {
            throw new UsageException("nothing was copied: the copy would lack "
                    + Text.count(waiting, "outbox message", "outbox messages")
                    + ". Let the application drain its outbox, use pg_dump, or add --yes to copy the states anyway");
        }
    }

    private static void warnOfOtherTables(DatabaseStates source, PrintStream out) {
        if (source.reading().hasLoggedEvents()) {
            out.println(
                    "Warning: a copy has no event log, so histories and rebuilt projections lack all earlier events."
                            + " To move a database with its log, use pg_dump");
        }
        long waiting = source.reading().outboxMessages();
        if (waiting > 0) {
            out.println("Warning: the copy lacks " + Text.count(waiting, "outbox message", "outbox messages"));
        }
    }

    private TargetJournalKind targetKind(List<StoredStates> sources) {
        boolean isClustered = sources.stream().anyMatch(each -> each.anyKeyMatches(key -> !key.startsWith("/")));
        return options.contains(ALONE) || (!isClustered && !options.contains(CLUSTER))
                ? TargetJournalKind.SYSTEM
                : to.isShared() ? TargetJournalKind.CLUSTER : TargetJournalKind.NODE;
    }

    /** A state in PostgreSQL may have left its events to the event log. */
    private List<StoredStates> withLoggedEvents(List<StoredStates> states, List<StoredStates> sources) {
        return IntStream.range(0, states.size())
                .mapToObj(index -> sources.get(index) instanceof DatabaseStates tables
                        ? new StatesWithEvents(states.get(index), tables, to)
                        : states.get(index))
                .toList();
    }

    private StateConverter converter(List<StoredStates> sources, TargetJournalKind kind) {
        for (var form : to.forms()) {
            var converter = form.converter(sources, kind);
            if (converter != null) {
                return converter;
            }
        }
        throw new UsageException(
                "casty-cluster is not on the class path, but is needed to read the states of cluster nodes. Use the jar"
                        + " that ends in -all.jar");
    }

    private void requireConfirmed(List<StateConverter.Warning> warnings, String remedy) {
        if (!warnings.isEmpty() && !options.contains(YES)) {
            throw new UsageException("nothing was copied: "
                    + warnings.stream().map(CopyCommand::text).collect(Collectors.joining(". "))
                    + ". " + remedy + ", or add --yes to copy these states anyway");
        }
    }

    private void printSummary(String verb, String totals, PrintStream out) {
        out.println(verb + " " + totals);
        out.println(
                "from " + from.stream().map(JournalLocation::toString).collect(Collectors.joining(", ")) + " to " + to);
    }

    private static String text(StateConverter.Warning warning) {
        return Text.count(warning.count(), "actor", "actors") + " " + warning.text() + ": "
                + Text.printable(String.join(", ", warning.examples()))
                + (warning.count() > warning.examples().size() ? ", ..." : "");
    }
}
