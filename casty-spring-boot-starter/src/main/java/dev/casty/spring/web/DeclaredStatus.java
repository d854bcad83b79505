package dev.casty.spring.web;

import dev.casty.cluster.RemoteFailure;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.annotation.ResponseStatus;

/**
 * The HTTP response that an exception declares with {@link ErrorResponse} or {@link ResponseStatus}. Between nodes, it
 * is carried in the attributes of a {@link RemoteFailure}.
 */
public record DeclaredStatus(HttpStatusCode status, HttpHeaders headers, ProblemDetail body) {
    private static final int MAX_CAUSES = 32;

    // These keys are sent between nodes.
    private static final String STATUS = "http.status";
    private static final String TYPE = "http.type";
    private static final String TITLE = "http.title";
    private static final String DETAIL = "http.detail";
    private static final String HEADER = "http.header.";

    /** Returns an exception followed by its causes. */
    static Stream<Throwable> chain(Throwable exception) {
        return Stream.iterate(exception, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
    }

    /** Returns the status of the outermost exception in the chain that declares one. */
    static Optional<DeclaredStatus> inChainOf(Throwable exception) {
        return chain(exception).flatMap(each -> of(each).stream()).findFirst();
    }

    /** Returns the status for an exception that can't be sent to another node, where Spring Security won't see it. */
    public static Optional<DeclaredStatus> inPlaceOf(Throwable exception) {
        return inChainOf(exception)
                .or(() -> SecurityFailure.inChainOf(exception)
                        .map(SecurityFailure::status)
                        .map(status -> new DeclaredStatus(status, new HttpHeaders(), ProblemDetail.forStatus(status))));
    }

    static Optional<DeclaredStatus> of(Throwable exception) {
        if (exception instanceof ErrorResponse own) {
            return Optional.of(new DeclaredStatus(own.getStatusCode(), own.getHeaders(), own.getBody()));
        }
        if (exception instanceof RemoteFailure remote) {
            return fromAttributes(remote.attributes());
        }
        var declared = AnnotatedElementUtils.findMergedAnnotation(exception.getClass(), ResponseStatus.class);
        if (declared == null) {
            return Optional.empty();
        }
        var body = ProblemDetail.forStatus(declared.code());
        body.setDetail(declared.reason().isEmpty() ? exception.getMessage() : declared.reason());
        return Optional.of(new DeclaredStatus(declared.code(), new HttpHeaders(), body));
    }

    private static Optional<DeclaredStatus> fromAttributes(Map<String, String> attributes) {
        var code = attributes.getOrDefault(STATUS, "");
        if (!code.matches("[1-9][0-9]{2}")) {
            return Optional.empty();
        }
        var status = HttpStatusCode.valueOf(Integer.parseInt(code));
        var body = ProblemDetail.forStatus(status);
        body.setTitle(attributes.get(TITLE));
        body.setDetail(attributes.get(DETAIL));
        var type = attributes.get(TYPE);
        if (type != null) {
            body.setType(URI.create(type));
        }
        var headers = new HttpHeaders();
        new TreeMap<>(attributes).forEach((key, values) -> {
            if (key.startsWith(HEADER)) {
                values.lines().forEach(value -> headers.add(key.substring(HEADER.length()), value));
            }
        });
        return Optional.of(new DeclaredStatus(status, headers, body));
    }

    /** Omits the body's extension properties, which may be arbitrary objects. */
    public Map<String, String> toAttributes() {
        var attributes = new LinkedHashMap<String, String>();
        attributes.put(STATUS, String.valueOf(status.value()));
        putIfSet(attributes, TYPE, body.getType());
        putIfSet(attributes, TITLE, body.getTitle());
        putIfSet(attributes, DETAIL, body.getDetail());
        headers.forEach((String name, List<String> values) -> attributes.put(HEADER + name, String.join("\n", values)));
        return attributes;
    }

    private static void putIfSet(Map<String, String> attributes, String key, @Nullable Object value) {
        if (value != null) {
            attributes.put(key, value.toString());
        }
    }

    ResponseEntity<ProblemDetail> toResponse() {
        return ResponseEntity.status(status).headers(headers).body(body);
    }
}
