package dev.casty.dashboard.web;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The bind address, TLS files and access token of the dashboard's server.
 *
 * @param port 0 for any free port, or {@link #ANY_FROM_FIRST} for the first free port from {@link #FIRST_PORT}
 * @param certificate null to disable TLS
 * @param token null to disable authentication
 */
public record Settings(
        String host,
        int port,
        @Nullable Path certificate,
        @Nullable Path key,
        @Nullable String token) {
    public static final int FIRST_PORT = 7070;

    public static final int ANY_FROM_FIRST = -1;
    public static final int SHORTEST_TOKEN = 16;
}
