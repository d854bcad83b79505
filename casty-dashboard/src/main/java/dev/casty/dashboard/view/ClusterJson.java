package dev.casty.dashboard.view;

import static dev.casty.dashboard.web.Json.array;
import static dev.casty.dashboard.web.Json.object;

import dev.casty.inspect.ClusterReport;
import dev.casty.inspect.NodeReport;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts reports on the cluster and its nodes to JSON structures. */
final class ClusterJson {
    private ClusterJson() {}

    static Object cluster(ClusterReport cluster) {
        var json = replicated(cluster);
        json.putAll(object(
                "node", cluster.node(),
                "withoutMajority", cluster.withoutMajority(),
                "members", array(cluster.members(), ClusterJson::member),
                "changes", array(cluster.changes(), each -> object("time", each.time(), "text", each.text()))));
        return json;
    }

    private static Object member(ClusterReport.Member member) {
        return object(
                "address", member.address(),
                "alive", member.alive(),
                "founder", member.founder(),
                "share", member.share());
    }

    static Map<String, @Nullable Object> replicated(ClusterReport cluster) {
        var replicas = array(
                cluster.replicas(),
                each -> object("node", each.node(), "changes", each.changes(), "behind", each.behind()));
        return object(
                "ownedActors", cluster.ownedActors(),
                "copies", cluster.copies(),
                "missing", array(cluster.missing(), each -> object("node", each.node(), "actors", each.actors())),
                "replicas", replicas);
    }

    static Object node(NodeReport node) {
        return object(
                "node", node.node(),
                "answered", node.answered(),
                "version", node.version(),
                "uptime", node.uptime(),
                "lease", node.lease(),
                "journal", node.journal(),
                "sharedJournal", node.sharedJournal(),
                "storedActors", node.storedActors(),
                "problems", node.problems());
    }
}
