package dev.casty.spring;

import dev.casty.spring.web.SseConnection;
import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;
import java.util.function.Function;
import org.springframework.http.HttpStatus;
import org.springframework.web.context.request.WebRequest;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/**
 * Sends an actor's events to a browser as server-sent events. It is a bean in every Spring MVC application.
 * Thread-safe.
 *
 * <p>Each event is sent as JSON, with the simple name of its class as the event name and its position as the id. A
 * browser that reconnects sends that id in {@code Last-Event-ID}, and so resumes on any instance without a gap. If that
 * is impossible, it gets the event {@code casty-reset}, and should close the stream and load the state again. It gets
 * {@code casty-complete} when the actor has been deleted.
 *
 * @since 0.1.0
 */
public final class ServerSentEvents {
    private final Set<SseConnection> connections = ConcurrentHashMap.newKeySet();

    private volatile boolean isClosed;

    ServerSentEvents() {}

    /**
     * Starts a stream, which the controller method must return.
     *
     * @param events usually {@code ref::events}
     * @param after where to start if the request has no {@code Last-Event-ID} header
     * @throws ResponseStatusException with the status 400 if that header is not a position
     */
    public <E> SseEmitter stream(
            Function<EventPosition, Flow.Publisher<Emitted<E>>> events, EventPosition after, WebRequest request) {
        var publisher = events.apply(resumePosition(request, Objects.requireNonNull(after, "after")));
        var connection = new SseConnection(connections::remove);
        connections.add(connection);
        if (isClosed) {
            connection.close();
        }
        return connection.start(publisher);
    }

    private static EventPosition resumePosition(WebRequest request, EventPosition otherwise) {
        var header = request.getHeader("Last-Event-ID");
        try {
            return header == null || header.isEmpty() ? otherwise : new EventPosition(header);
        } catch (IllegalArgumentException e) {
            throw new ResponseStatusException(HttpStatus.BAD_REQUEST, "Last-Event-ID must be the id of an event", e);
        }
    }

    /** Ends all streams, for which the web server's graceful shutdown would otherwise wait. */
    void close() {
        isClosed = true;
        connections.forEach(SseConnection::close);
    }
}
