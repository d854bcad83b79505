package dev.casty.dashboard.web;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The bind address, TLS files and access token of the dashboard's server.
 *
 * @param port 0 for any free port, or {@link #FIRST_FREE_PORT} for the first free port from {@link #DEFAULT_PORT}
 * @param certificate null to disable TLS
 * @param token null to disable authentication
 */
public record ServerSettings(
        String host,
        int port,
        @Nullable Path certificate,
        @Nullable Path key,
        @Nullable Token token) {
    public static final int DEFAULT_PORT = 7070;

    public static final int FIRST_FREE_PORT = -1;
}
