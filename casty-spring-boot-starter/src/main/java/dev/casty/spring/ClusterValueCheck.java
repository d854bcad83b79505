package dev.casty.spring;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.NodeAddress;
import dev.casty.journal.SharedJournal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a {@link LiteralValue} in the {@code casty.cluster.*} properties from founding a new cluster in place of an
 * existing one. It runs before the node starts, because a start leaves traces that the next attempt would take for an
 * existing cluster.
 *
 * @param config the result of the properties and the customizers. A property that it doesn't reflect is not in use
 */
record ClusterValueCheck(CastyProperties properties, ClusterConfig config) {
    private static final int CONNECT_TIMEOUT_MILLIS = 2_000;

    void run() {
        var cluster = properties.cluster();
        inUse("host", cluster.host(), config.bindHost()).ifPresent(each -> {
            throw each.failure();
        });
        checkTls();
        var flawed = Stream.of(
                        inUse("id", cluster.id(), config.clusterId()).stream(),
                        inUse("advertised-host", cluster.advertisedHost(), config.advertisedHost()).stream(),
                        inUse("seeds", cluster.seeds(), config.seeds()),
                        inUse("founders", cluster.founders(), hasFounders() ? config.founders() : List.of()))
                .flatMap(each -> each)
                .toList();
        if (!flawed.isEmpty()) {
            checkCluster(flawed);
        }
    }

    private void checkCluster(List<LiteralValue> flawed) {
        if (clusterExists()) {
            flawed.forEach(each -> each.tolerate("Casty keeps using it, because the cluster already exists"));
            return;
        }
        var placeholder = flawed.stream().filter(LiteralValue::hasPlaceholder).findFirst();
        if (placeholder.isPresent() || intendedClusterExists()) {
            throw placeholder.orElse(flawed.getFirst()).failure();
        }
        flawed.forEach(each -> each.tolerate("Casty uses it for a new cluster"));
    }

    private boolean hasFounders() {
        return config.authority() == null && !(config.journal() instanceof SharedJournal);
    }

    private void checkTls() {
        var given = properties.cluster().tls();
        var used = config.tls();
        if (given != null && used != null) {
            checkFile("tls.certificate", given.certificate(), used.certificate());
            checkFile("tls.key", given.key(), used.key());
            checkFile("tls.authority", given.authority(), used.authority());
        }
    }

    private static void checkFile(String name, Path given, Path used) {
        inUse(name, given, used).ifPresent(each -> {
            if (!Files.exists(used)) {
                throw each.failure();
            }
            each.tolerate("Casty uses the file with that name");
        });
    }

    private static Optional<LiteralValue> inUse(String name, @Nullable Object given, @Nullable Object used) {
        return Objects.equals(given, used) ? LiteralValue.flawed("casty.cluster." + name, given) : Optional.empty();
    }

    /** Checks the hosts, because whitespace around an address only separates it from the next one. */
    private static Stream<LiteralValue> inUse(String name, List<String> given, List<NodeAddress> used) {
        return used.stream()
                .map(NodeAddress::host)
                .filter(host -> given.stream().anyMatch(each -> each.contains(host)))
                .flatMap(host -> LiteralValue.flawed("casty.cluster." + name, host).stream());
    }

    /** A running seed rejects the node if its cluster has another id. A file journal doesn't record the id. */
    private boolean clusterExists() {
        if (config.journal() instanceof SharedJournal shared) {
            return ClusterSystem.existsIn(shared, config.clusterId());
        }
        return hasStoredData() || config.seeds().stream().anyMatch(each -> isRunning(each.host(), each.port()));
    }

    /** Returns whether the values would select an existing cluster without their quotes and whitespace. */
    private boolean intendedClusterExists() {
        if (config.journal() instanceof SharedJournal shared) {
            return ClusterSystem.existsIn(shared, LiteralValue.stripped(config.clusterId()));
        }
        return Stream.concat(config.seeds().stream(), hasFounders() ? config.founders().stream() : Stream.empty())
                .filter(each -> LiteralValue.flawOf(each.host()).isPresent())
                .anyMatch(each -> isRunning(LiteralValue.stripped(each.host()), each.port()));
    }

    private boolean hasStoredData() {
        var journal = config.journal();
        if (journal == null) {
            return false;
        }
        try (var open = journal.open()) {
            return !open.keys().isEmpty();
        }
    }

    private static boolean isRunning(String host, int port) {
        try {
            return Stream.of(InetAddress.getAllByName(host)).anyMatch(each -> accepts(each, port));
        } catch (UnknownHostException _) {
            return false;
        }
    }

    private static boolean accepts(InetAddress host, int port) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), CONNECT_TIMEOUT_MILLIS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
