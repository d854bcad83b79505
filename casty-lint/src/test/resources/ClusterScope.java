package dev.casty.cluster;

/** Stands in for the class in casty-cluster, which the plugin recognizes by name. */
public interface ClusterScope extends dev.casty.Scope {
    static ClusterScope replicas(int count) {
        return null;
    }

    static ClusterScope singleton() {
        return null;
    }

    ClusterScope consistency(Object level);
}
