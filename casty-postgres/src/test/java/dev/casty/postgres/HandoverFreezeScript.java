package dev.casty.postgres;

import dev.casty.ActorSystem;
import dev.casty.postgres.Freezer.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Two instances that take turns at the journal. The subject has the lease when the preparation of a step begins. */
final class HandoverFreezeScript extends FreezeScript {
    private static final String INSTANCES = "FROM $.casty_writer WHERE id >= 1 << 30";

    private String peerHolder;

    HandoverFreezeScript(Sql sql) {
        super(sql, Duration.ofSeconds(1));
    }

    @Override
    ActorSystem start(Freezer freezer) {
        var journal = PostgresJournal.of(freezer.source(sql.url()))
                .schema(sql.schema())
                .lease(lease)
                .handover(true);
        var system =
                ActorSystem.builder().journal(journal).askTimeout(ASK_TIMEOUT).build();
        if (peerHolder == null) {
            peerHolder = sql.value("SELECT holder " + INSTANCES);
        }
        return system;
    }

    @Override
    List<Step> steps() {
        var steps = new ArrayList<>(commonSteps());
        steps.add(new Step("wait", true, () -> sign(ofPeer, peer), this::idle));
        steps.add(new Step("take", () -> sign(ofPeer, peer), () -> sign(ofSubject, subject)));
        steps.add(new Step("yield", () -> {}, () -> sign(ofPeer, peer)));
        steps.add(new Step("resume", this::evictSubject, () -> {
            subjectFreezer.thaw();
            sign(ofSubject, subject);
        }));
        return steps;
    }

    @Override
    GuestbookOracle bookOn(ActorSystem host, String description) {
        return newBook(description);
    }

    @Override
    List<Boolean> offers() {
        return List.of(false, true);
    }

    /**
     * The peer offers the lease only to an instance that looks alive, as it does when a delayed heartbeat arrives. The
     * test writes that heartbeat, so that an offer is possible at every point at which the subject has a row. The peer
     * is frozen after its offer, because it would otherwise evict a slow subject again, which is easier to notice.
     */
    @Override
    void offerBack() {
        var heartbeat = "UPDATE $.casty_writer SET seen_at = now(), session = 1, backend = NULL WHERE id = (SELECT id "
                + INSTANCES + " AND holder <> '" + peerHolder + "' ORDER BY seen_at DESC LIMIT 1) RETURNING id";
        var isWaiting = peerFreezer.freezeAt(name -> name.contains("WriterLease.isOffered"), Fault.NONE);
        waiting("the peer offers the lease back")
                .until(() -> isWaiting.sprung().isDone() || sql.run(heartbeat).isEmpty());
        if (!peerFreezer.remove(isWaiting)) {
            isWaiting.sprung().join();
        }
    }
}
