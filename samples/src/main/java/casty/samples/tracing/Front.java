package casty.samples.tracing;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;

/** Accepts orders over HTTP. A web framework with OpenTelemetry support would start the span automatically. */
final class Front implements AutoCloseable {
    private final HttpServer server;
    private final Tracer tracer;
    private final Runnable order;

    Front(Tracer tracer, Runnable order) throws IOException {
        this.tracer = tracer;
        this.order = order;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/orders", this::handle);
        server.start();
    }

    URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/orders");
    }

    private void handle(HttpExchange call) throws IOException {
        var span =
                tracer.spanBuilder("POST /orders").setSpanKind(SpanKind.SERVER).startSpan();
        try (call) {
            Context.current().with(span).wrap(order).run(); // asks the cart
            call.sendResponseHeaders(204, -1);
        } finally {
            span.end();
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
