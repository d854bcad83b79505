package dev.casty.dashboard.view;

import dev.casty.dashboard.web.Answer;
import dev.casty.dashboard.web.Query;
import dev.casty.inspect.OtherNodes;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Forwards dashboard requests to other nodes over the cluster's connections, and serves their requests. */
final class Nodes {
    private static final String NODE = "node";
    private static final int STATUS_DIGITS = 3;

    private final OtherNodes others;
    private final String self;

    Nodes(OtherNodes others, String self, Function<Query, Answer> own) {
        this.others = others;
        this.self = self;
        others.answer(question -> {
            var answer = own.apply(Query.of(URI.create(question)));
            return answer.status() + new String(answer.body(), StandardCharsets.UTF_8);
        });
    }

    /** Returns whether the request is addressed to another node. */
    boolean isForOther(Query query) {
        return !query.text(NODE).isEmpty() && !query.text(NODE).equals(self);
    }

    /** Forwards the request and blocks until the response arrives. */
    Answer ask(Query query) {
        var question = query.parameters().entrySet().stream()
                .filter(each -> !each.getKey().equals(NODE))
                .map(each -> encode(each.getKey()) + "=" + encode(each.getValue()))
                .collect(Collectors.joining("&", query.path() + "?", ""));
        try {
            var answer = others.ask(query.text(NODE), question).join();
            int status = Integer.parseInt(answer.substring(0, STATUS_DIGITS));
            var body = answer.substring(STATUS_DIGITS);
            return status == Answer.OK ? Answer.json(body) : Answer.text(status, body.trim());
        } catch (CompletionException e) {
            return Answer.text(Answer.UNAVAILABLE, reason(e));
        }
    }

    private static String reason(CompletionException failure) {
        var cause = failure.getCause();
        return String.valueOf(cause == null ? failure.getMessage() : cause.getMessage());
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
