package dev.casty.journal.tool.live;

import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.UsageException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Calls a dashboard's JSON API. It follows no redirects, so credentials go only to the given address. */
final class DashboardClient implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Map<String, String> HEADERS_BY_VARIABLE =
            Map.of("CASTY_TOKEN", "X-Casty-Token", "CASTY_AUTHORIZATION", "Authorization");

    private final URI address;
    private final Map<String, String> credentials;
    private final HttpClient http;

    DashboardClient(String url, Map<String, String> environment, boolean allowsPlainText) {
        address = parse(url.endsWith("/") ? url : url + "/");
        credentials = credentials(environment);
        boolean isLocal = address.getHost().matches("localhost|127(\\.\\d+){3}|\\[::1]");
        if (!credentials.isEmpty() && address.getScheme().equals("http") && !isLocal && !allowsPlainText) {
            throw new UsageException("the credentials would be sent unencrypted to " + address.getHost()
                    + ". Use https, or add --insecure");
        }
        http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    }

    /** The error doesn't repeat the URL, which may contain a password. */
    private static URI parse(String url) {
        var expected = "URL must be the dashboard's address, such as http://localhost:7070/, without a user, query or"
                + " fragment";
        try {
            var parsed = new URI(url);
            if (!url.matches("https?://[^@?#]+") || parsed.getHost() == null || parsed.getPort() > 65_535) {
                throw new UsageException(expected);
            }
            return parsed;
        } catch (URISyntaxException _) {
            throw new UsageException(expected);
        }
    }

    private static Map<String, String> credentials(Map<String, String> environment) {
        var headers = new HashMap<String, String>();
        HEADERS_BY_VARIABLE.forEach((variable, header) -> {
            var value = environment.getOrDefault(variable, "").strip();
            if (!value.matches("[ -~]*")) {
                throw new UsageException(variable + " must have only printable ASCII characters");
            } else if (!value.isEmpty()) {
                headers.put(header, value);
            }
        });
        return headers;
    }

    JsonNode get(String view, Map<String, String> parameters) {
        var query = parameters.entrySet().stream()
                .map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        return send(HttpRequest.newBuilder(address.resolve("api/" + view + "?" + query)), "");
    }

    /** Starts a repair, and returns its job. */
    JsonNode repair(String action, Map<String, String> target) {
        var body = Json.MAPPER.createObjectNode().put("confirm", true).put("action", action);
        target.forEach(body::put);
        var request = HttpRequest.newBuilder(address.resolve("api/repair"))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body.toString()));
        return send(request, ". The repair may have started; check with `casty-journal live repairs`");
    }

    private JsonNode send(HttpRequest.Builder request, String ifOutcomeUnknown) {
        credentials.forEach(request::header);
        try {
            return read(http.send(request.timeout(TIMEOUT).build(), BodyHandlers.ofString()));
        } catch (ConnectException _) {
            throw new UsageException("can't connect to " + address + ". Check that the dashboard is running there");
        } catch (IOException | JacksonException e) {
            throw new UsageException("the request to " + address + " failed: " + Text.printable(e) + ifOutcomeUnknown);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new UsageException("interrupted" + ifOutcomeUnknown);
        }
    }

    private JsonNode read(HttpResponse<String> response) {
        int status = response.statusCode();
        var type = response.headers().firstValue("Content-Type").orElse("");
        if (status / 100 == 2 && type.startsWith("application/json")) {
            return Json.MAPPER.readTree(response.body());
        }
        var reason = type.startsWith("text/plain")
                ? Text.printable(response.body().strip())
                : "the response from " + address + " is not the dashboard's";
        var hint =
                status == 401 || status == 403 ? ". Credentials are read from CASTY_TOKEN and CASTY_AUTHORIZATION" : "";
        throw new UsageException(reason + " (HTTP " + status + ")" + hint);
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
