package dev.casty.dashboard.view;

import static dev.casty.dashboard.web.Json.object;

import dev.casty.inspect.ClusterReport;
import dev.casty.inspect.NodeReport;
import java.util.List;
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
                "members",
                        cluster.members().stream()
                                .map(each -> object(
                                        "address", each.address(),
                                        "alive", each.alive(),
                                        "founder", each.founder(),
                                        "share", each.share()))
                                .toList(),
                "changes",
                        cluster.changes().stream()
                                .map(each -> object("time", each.time(), "text", each.text()))
                                .toList()));
        return json;
    }

    static Map<String, @Nullable Object> replicated(ClusterReport cluster) {
        return object(
                "ownedActors", cluster.ownedActors(),
                "copies", cluster.copies(),
                "missing",
                        cluster.missing().stream()
                                .map(each -> object("node", each.node(), "actors", each.actors()))
                                .toList(),
                "replicas",
                        cluster.replicas().stream()
                                .map(each -> object(
                                        "node", each.node(),
                                        "changes", each.changes(),
                                        "behind", each.behind()))
                                .toList());
    }

    static Object nodes(List<NodeReport> nodes) {
        return object("nodes", nodes.stream().map(ClusterJson::node).toList());
    }

    private static Object node(NodeReport node) {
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
