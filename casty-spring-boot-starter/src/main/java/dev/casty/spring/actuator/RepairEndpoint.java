package dev.casty.spring.actuator;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.casty.dashboard.DashboardPages;
import dev.casty.dashboard.DashboardRequest;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.boot.json.JsonWriter;
import org.springframework.util.MimeType;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * The actuator endpoint {@code /actuator/castyrepair}, which lists and repairs effects. It delegates to the dashboard's
 * API, which authorizes and logs each repair. It is separate from {@link CastyEndpoint} because error messages may
 * contain application data, so it has to be exposed separately.
 *
 * <p>The conditions are passed in one parameter, in the syntax of a query string. The actuator silently ignores unknown
 * parameters, so a misspelled condition of its own would widen a repair.
 */
@WebEndpoint(id = "castyrepair")
@SuppressWarnings("deprecation") // Spring Boot 3.5 recognizes an optional parameter only by Spring's own @Nullable
public final class RepairEndpoint {
    private static final String JSON = "application/json";
    private static final URI REPAIR = URI.create("/api/repair");

    private final DashboardPages api;

    public RepairEndpoint(DashboardPages api) {
        this.api = api;
    }

    @ReadOperation(produces = JSON)
    WebEndpointResponse<byte[]> effects(@org.springframework.lang.Nullable String filter) {
        return get("/api/effects", filter == null ? Map.of() : parse(filter));
    }

    @ReadOperation(produces = JSON)
    WebEndpointResponse<byte[]> job(@Selector String job) {
        return get("/api/repairs", Map.of("job", job));
    }

    @WriteOperation(produces = JSON)
    WebEndpointResponse<byte[]> repair(
            String action, String filter, boolean confirm, @org.springframework.lang.Nullable String token) {
        var fields = parse(filter);
        fields.put("action", action);
        fields.put("confirm", String.valueOf(confirm));
        var body = JsonWriter.standard().writeToString(fields).getBytes(UTF_8);
        return respond(api.respond(currentRequest(token).withBody(body)));
    }

    /**
     * In WebFlux an operation can't read headers, and therefore can't check the origin. There the only accepted
     * credential is a token in the body, which a browser never adds to another site's request.
     */
    private static DashboardRequest currentRequest(@Nullable String token) {
        if (RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes attributes) {
            var request = attributes.getRequest();
            var user = request.getUserPrincipal();
            return post(name -> attributes.getRequest().getHeader(name), token)
                    .withUser(user == null ? "" : user.getName());
        }
        return post(name -> name.equalsIgnoreCase("Content-Type") ? JSON : null, token);
    }

    private static DashboardRequest post(Function<String, @Nullable String> headers, @Nullable String token) {
        return DashboardRequest.of(
                "POST",
                REPAIR,
                name -> token != null && name.equalsIgnoreCase("X-Casty-Token") ? token : headers.apply(name));
    }

    private WebEndpointResponse<byte[]> get(String path, Map<String, String> parameters) {
        var query = parameters.entrySet().stream()
                .map(each -> URLEncoder.encode(each.getKey(), UTF_8) + "=" + URLEncoder.encode(each.getValue(), UTF_8))
                .toList();
        return respond(api.get(URI.create(path + "?" + String.join("&", query))));
    }

    private static Map<String, String> parse(String filter) {
        var conditions = new LinkedHashMap<String, String>();
        for (var each : filter.split("&", -1)) {
            var pair = each.split("=", 2);
            if (pair.length < 2 || conditions.put(pair[0], decode(pair[1])) != null) {
                throw invalidFilter();
            }
        }
        return conditions;
    }

    private static String decode(String value) {
        try {
            return URLDecoder.decode(value, UTF_8);
        } catch (IllegalArgumentException _) {
            throw invalidFilter();
        }
    }

    private static InvalidEndpointRequestException invalidFilter() {
        var reason = "filter must be a query string with distinct names, such as status=failing&message=Till.Charge";
        return new InvalidEndpointRequestException(reason, reason);
    }

    private static WebEndpointResponse<byte[]> respond(DashboardPages.Page page) {
        var type = MimeType.valueOf(Objects.requireNonNull(page.headers().get("Content-Type")));
        return new WebEndpointResponse<>(page.body(), page.status(), type);
    }
}
