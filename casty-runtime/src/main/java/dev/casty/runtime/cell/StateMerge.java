package dev.casty.runtime.cell;

import dev.casty.journal.Entry;
import dev.casty.runtime.host.Reconciliation;
import java.util.List;

/** Brings other versions of an actor's state together with the one that it has, between two messages. */
final class StateMerge {
    private StateMerge() {}

    /** On the actor's thread. If it goes wrong the actor has failed. */
    static void run(SupervisedCell cell, Reconciliation versions) {
        cell.enterHook();
        try {
            var actor = cell.instance();
            cell.durably(actor, () -> {
                boolean isMerged = versions.run(actor, other(cell, versions.base()), other(cell, versions.theirs()));
                var persistence = cell.persistence();
                if (isMerged && persistence != null) {
                    CellEffects.close(cell.self(), false); // the channels are rebuilt from the merged outbox
                    persistence.state().mergeParts(versions.base(), versions.theirs());
                }
            });
            versions.done(null);
            CellEffects.start(cell.self());
        } catch (Throwable e) {
            versions.done(e);
            cell.fail(e, null);
        } finally {
            cell.leaveHook();
        }
    }

    private static Object other(SupervisedCell cell, List<Entry> state) throws Throwable {
        var made = cell.factory().create(cell.environment().provisions());
        var persistence = cell.persistence();
        if (persistence != null) {
            persistence.state().restore(made, state);
        }
        return made;
    }
}
