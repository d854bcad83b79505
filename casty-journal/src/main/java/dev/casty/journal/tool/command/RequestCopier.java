package dev.casty.journal.tool.command;

import dev.casty.journal.tool.location.CopyTarget;
import dev.casty.journal.tool.location.DatabaseLocation;
import dev.casty.journal.tool.location.DatabaseStates;
import dev.casty.journal.tool.location.DatabaseTarget;
import dev.casty.journal.tool.location.JournalLocation;
import dev.casty.journal.tool.location.StatesWithRequests;
import dev.casty.postgres.journal.TableSnapshot;
import dev.casty.runtime.storage.journal.StateConverter.Warning;
import dev.casty.runtime.storage.journal.StoredStates;
import dev.casty.runtime.storage.journal.TargetJournalKind;
import dev.casty.runtime.storage.request.RequestRow;
import java.util.ArrayList;
import java.util.List;

/** Copies the rows of the sources' tables of requests: into the target's table, or else into the actors' states. */
final class RequestCopier {
    /** Begins the path of a cluster's singleton, which is an ordinary actor in a standalone system. */
    private static final String SINGLETON = "/$";

    private final List<StoredStates> states = new ArrayList<>();
    private final List<TableSnapshot> streamed = new ArrayList<>();
    private final List<StatesWithRequests> folded = new ArrayList<>();
    private final JournalLocation to;
    private final TargetJournalKind kind;

    RequestCopier(List<StoredStates> sources, JournalLocation to, TargetJournalKind kind) {
        this.to = to;
        this.kind = kind;
        sources.forEach(each -> states.add(prepare(each)));
    }

    private StoredStates prepare(StoredStates source) {
        if (!(source instanceof DatabaseStates tables)) {
            return source;
        } else if (to instanceof DatabaseLocation) {
            streamed.add(tables.reading());
            return source;
        }
        folded.add(new StatesWithRequests(tables, to));
        return folded.getLast();
    }

    /** Returns the states to copy, which include the ids unless {@link #copy} copies those. */
    List<StoredStates> states() {
        return states;
    }

    /** Returns the ids that the copy would lose. Call it after the states were visited. */
    List<Warning> warnings() {
        return folded.stream().flatMap(each -> each.warning().stream()).toList();
    }

    /** Streams the rows into the target's table, and reads them back. */
    void copy(CopyTarget target) {
        if (streamed.isEmpty()) {
            return;
        }
        var filling = ((DatabaseTarget) target).filling();
        var copied = new StateChecksum();
        try (var step = to.progress().begin("copying", "request ids", 0)) {
            streamed.forEach(source -> source.forEachRequest(row -> {
                var converted = convert(row);
                filling.put(converted);
                copied.add(converted);
                step.advance(1);
            }));
        }
        var written = new StateChecksum();
        filling.written().forEachRequest(written::add);
        written.requireSameAs(copied);
    }

    private RequestRow convert(RequestRow row) {
        if (kind != TargetJournalKind.SYSTEM || !row.actor().startsWith(SINGLETON)) {
            return row;
        }
        var actor = "/" + row.actor().substring(SINGLETON.length());
        return new RequestRow(actor, row.id(), row.message(), row.fingerprint(), row.reply(), row.expiresMillis());
    }
}
