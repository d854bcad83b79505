package reader;

import static dev.casty.tests.stored.reader.Check.patiently;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.Consistency;
import dev.casty.tests.stored.reader.Check;
import dev.casty.tests.stored.reader.StoredJournal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import state.Ledger;
import state.LedgerRef;

/** Checks the journals of three nodes, which have an actor of each scope. */
public final class Trio {
    private static final Map<String, Integer> FIRST_PORTS = Map.of("stopped", 27101, "killed-cluster", 27111);

    private static final String LEDGER = "{b1=1, a2=2, b3=3, a4=4, b5=5} [a, b] 0.15 for [b1, a2, b3, a4, b5]\n";
    /** Deleting an actor's state leaves that of its child. */
    private static final String DELETED = "{} [] 0.01 for [x1]\n";

    private Trio() {}

    /** Returns the scope of each stored actor. */
    private static Map<String, ClusterScope> scopes() {
        var all = new LinkedHashMap<String, ClusterScope>();
        all.put("quorum", ClusterScope.replicas(3));
        all.put("all", ClusterScope.replicas(3).consistency(Consistency.ALL));
        all.put("one", ClusterScope.replicas(3).consistency(Consistency.ONE));
        all.put("two-replicas", ClusterScope.replicas(2));
        all.put("seldom", ClusterScope.replicas(3).passivateAfter(Duration.ofSeconds(1)));
        all.put("single", ClusterScope.singleton());
        all.put("plain-0", ClusterScope.cluster());
        all.put("plain-1", ClusterScope.cluster());
        all.put("plain-2", ClusterScope.cluster());
        all.put("pinned", ClusterScope.cluster().onThisNode());
        return all;
    }

    static void read(StoredJournal journal) throws Exception {
        var nodes =
                journal.nodes(FIRST_PORTS.get(journal.name()), 3, node -> node).startAll();
        for (var each : scopes().entrySet()) {
            for (int node = 0; node < 3; node++) {
                LedgerRef ledger =
                        nodes.get(node).actor(each.getKey(), LedgerRef.spec().scope(each.getValue()));
                Check.equal(
                        each.getKey() + " from node " + (node + 1),
                        LEDGER,
                        patiently(() -> ledger.ask(new Ledger.Read())));
            }
            LedgerRef ledger =
                    nodes.getFirst().actor(each.getKey(), LedgerRef.spec().scope(each.getValue()));
            Check.equal(each.getKey() + " goes on", "6", "" + patiently(() -> ledger.ask(new Ledger.Enter("c6", 6))));
        }
        LedgerRef gone = nodes.getFirst().actor("gone", LedgerRef.spec().scope(ClusterScope.replicas(3)));
        Check.equal("one that was deleted", DELETED, patiently(() -> gone.ask(new Ledger.Read())));
    }
}
