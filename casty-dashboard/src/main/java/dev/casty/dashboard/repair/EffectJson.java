package dev.casty.dashboard.repair;

import static dev.casty.dashboard.web.Json.array;
import static dev.casty.dashboard.web.Json.label;
import static dev.casty.dashboard.web.Json.object;

import dev.casty.dashboard.web.Json;
import dev.casty.dashboard.web.Request;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectPage;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.EffectReport.Kind;
import dev.casty.inspect.EffectReport.Status;
import dev.casty.inspect.RepairAction;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The representation of effects and their filters in the HTTP API. */
final class EffectJson {
    static final List<String> CONDITIONS =
            List.of("status", "kind", "actor", "type", "node", "id", "receiver", "message", "text");

    private EffectJson() {}

    static EffectFilter filter(Request request) {
        return EffectFilter.all()
                .withStatus(constants(request, "status", Status.values()).toArray(Status[]::new))
                .ofKind(constants(request, "kind", Kind.values()).toArray(Kind[]::new))
                .ofActor(request.text("actor"))
                .ofActorType(request.text("type"))
                .onNode(request.text("node"))
                .withId(request.text("id"))
                .toReceiver(request.text("receiver"))
                .withMessage(request.text("message"))
                .containing(request.text("text"));
    }

    private static <E extends Enum<E>> Stream<E> constants(Request request, String name, E[] all) {
        var text = request.text(name);
        return text.isEmpty() ? Stream.empty() : Stream.of(text.split(",", -1)).map(each -> constant(name, each, all));
    }

    private static <E extends Enum<E>> E constant(String name, String text, E[] all) {
        var labels = Stream.of(all).map(Json::label).collect(Collectors.joining(", "));
        return Stream.of(all)
                .filter(each -> label(each).equals(text))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(name + " must be one of " + labels + ", but was '" + text + "'"));
    }

    static Object of(EffectPage page, Instant now) {
        var groups = array(page.groups(), each -> object("count", each.count(), "oldest", of(each.oldest(), now)));
        return object(
                "found", page.found(),
                "pending", page.pending(),
                "failing", page.failing(),
                "deadLetters", page.deadLetters(),
                "groups", groups,
                "effects", array(page.effects(), each -> of(each, now)),
                "next", page.next(),
                "gaps", page.gaps());
    }

    private static Object of(EffectReport effect, Instant now) {
        var actions = Stream.of(RepairAction.values())
                .filter(each -> each.appliesTo(effect))
                .map(Json::label)
                .toList();
        return object(
                "actor", effect.actor(),
                "type", effect.actorType(),
                "node", effect.node(),
                "id", effect.id(),
                "kind", label(effect.kind()),
                "status", label(effect.status()),
                "receiver", effect.receiver(),
                "message", effect.message(),
                "since", effect.since(),
                "age", effect.age(now),
                "attempts", effect.attempts(),
                "lastError", effect.lastError(),
                "actions", actions);
    }
}
