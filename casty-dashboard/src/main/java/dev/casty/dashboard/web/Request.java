package dev.casty.dashboard.web;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * The path and query parameters of a request to the dashboard.
 *
 * @param path such as {@code /api/actors}
 * @param parameters the decoded parameters. If a name is repeated, its last value is used
 */
public record Request(String path, Map<String, String> parameters) {
    /** Parses a request URI. */
    public static Request of(URI address) {
        var parameters = new HashMap<String, String>();
        var raw = address.getRawQuery();
        for (var each : (raw == null ? "" : raw).split("&", -1)) {
            int equals = each.indexOf('=');
            if (equals > 0) {
                parameters.put(decode(each.substring(0, equals)), decode(each.substring(equals + 1)));
            }
        }
        return new Request(address.getPath(), parameters);
    }

    private static String decode(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    /** Returns a parameter, or an empty string if it is absent. */
    public String text(String name) {
        return parameters.getOrDefault(name, "");
    }

    /**
     * Returns a mandatory parameter.
     *
     * @throws IllegalArgumentException if it is absent or empty
     */
    public String required(String name) {
        if (text(name).isEmpty()) {
            throw new IllegalArgumentException(name + " must not be empty");
        }
        return text(name);
    }

    /**
     * Returns an integer parameter, or the default if it is absent.
     *
     * @throws IllegalArgumentException if the value is not an integer
     */
    public int number(String name, int defaultValue) {
        var text = text(name);
        try {
            return text.isEmpty() ? defaultValue : Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(name + " must be a number, but was '" + text + "'", e);
        }
    }
}
