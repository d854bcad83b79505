package dev.casty.cluster;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The network address of a node.
 *
 * @param host a host name or an IP address. A name is resolved again for each new connection
 * @param port the port, from 1 to 65535, or 0 if the operating system has yet to assign one
 * @since 0.1.0
 */
public record NodeAddress(String host, int port) {
    /** The maximum length of a host in characters, which is the limit for DNS names. */
    public static final int MAX_HOST_BYTES = 255;

    private static final int MAX_PORT = 65_535;
    private static final Pattern SEPARATORS = Pattern.compile("[,\\s]+");
    private static final Pattern WRITTEN =
            Pattern.compile("(?:\\[(?<bracketed>[^\\[\\]\\s]+)]|(?<plain>[^:\\[\\]\\s]+)):(?<port>[0-9]{1,5})");

    public NodeAddress {
        Objects.requireNonNull(host, "host");
        if (host.isBlank()) {
            throw new IllegalArgumentException(
                    "host must not be blank; use an address such as 10.0.0.5 or node-1.example");
        }
        if (host.length() > MAX_HOST_BYTES) {
            throw new IllegalArgumentException(
                    "host must have at most " + MAX_HOST_BYTES + " characters, but had " + host.length());
        }
        if (port < 0 || port > MAX_PORT) {
            throw new IllegalArgumentException("port must be between 0 and " + MAX_PORT + ", but was " + port);
        }
    }

    /**
     * Returns the address as {@code host:port}, such as {@code node-1.example:7100}. An IPv6 address is enclosed in
     * brackets, as in {@code [::1]:7100}.
     */
    @Override
    public String toString() {
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
    }

    /** Parses lists of addresses that are separated by commas or whitespace, skipping null strings. */
    static List<NodeAddress> parseAll(@Nullable String... texts) {
        return Stream.of(texts)
                .filter(Objects::nonNull)
                .flatMap(SEPARATORS::splitAsStream)
                .filter(each -> !each.isEmpty())
                .map(NodeAddress::parse)
                .toList();
    }

    /**
     * Parses an address in the format of {@link #toString}.
     *
     * @throws IllegalArgumentException if the string is not a valid address
     */
    public static NodeAddress parse(String text) {
        var parts = WRITTEN.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a node address; use host:port, such as node-1.example:7100 or [::1]:7100");
        }
        var host = Objects.requireNonNullElse(parts.group("bracketed"), parts.group("plain"));
        return new NodeAddress(host, Integer.parseInt(parts.group("port")));
    }
}
