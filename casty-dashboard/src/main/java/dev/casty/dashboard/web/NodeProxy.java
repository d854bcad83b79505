package dev.casty.dashboard.web;

import dev.casty.inspect.OtherNodes;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Forwards dashboard requests to other nodes over the cluster's connections, and serves their requests. */
public record NodeProxy(OtherNodes others, String self) {
    private static final String NODE = "node";
    private static final int STATUS_DIGITS = 3;

    /** Starts answering the requests of other nodes. */
    public void serve(Function<Request, Response> handler) {
        others.answer(target -> {
            var request = Request.of(URI.create(target));
            var response = Router.catchingFailures(request.path(), () -> handler.apply(request));
            return response.status() + new String(response.body(), StandardCharsets.UTF_8);
        });
    }

    /** Returns whether the request is addressed to another node. */
    public boolean isRemote(Request request) {
        return !request.text(NODE).isEmpty() && !request.text(NODE).equals(self);
    }

    /** Forwards the request and blocks until the response arrives. */
    public Response forward(Request request) {
        var target = request.parameters().entrySet().stream()
                .filter(each -> !each.getKey().equals(NODE))
                .map(each -> encode(each.getKey()) + "=" + encode(each.getValue()))
                .collect(Collectors.joining("&", request.path() + "?", ""));
        try {
            var response = others.ask(request.text(NODE), target).join();
            int status = Integer.parseInt(response.substring(0, STATUS_DIGITS));
            var body = response.substring(STATUS_DIGITS);
            return status < Response.BAD_REQUEST ? Response.json(status, body) : Response.text(status, body.trim());
        } catch (CompletionException e) {
            return Response.text(Response.UNAVAILABLE, Futures.reason(e));
        }
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
