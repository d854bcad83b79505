package dev.casty.processor.validate;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability;
import dev.casty.processor.model.LimitModel;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks the {@code @Limit} annotations of a compilation, each of which it remembers. */
public final class LimitValidator {
    private final Map<String, LimitModel> byName = new HashMap<>();

    public List<Violation> validate(ActorModel actor) {
        var violations = new ArrayList<Violation>();
        actor.allHandlers().forEach(handler -> {
            var limit = handler.limit();
            boolean isStep = !actor.steps().isEmpty() && !handler.method().inherited();
            if (limit != null && !isStep) {
                violations.addAll(
                        actor.durability() instanceof Durability.Durable
                                ? invalid(
                                        limit,
                                        actor.label() + " is durable",
                                        "limit the handler of a non-durable actor that does the external work, or a"
                                                + " step of a saga")
                                : validate(limit));
            }
        });
        return violations;
    }

    public List<Violation> validate(LimitModel limit) {
        if (!limit.name().matches("[A-Za-z0-9._-]{1,64}")) {
            return invalid(
                    limit,
                    "its name is \"" + limit.name() + "\"",
                    "use up to 64 ASCII letters, digits, dots, underscores and hyphens");
        } else if (limit.concurrent() < 0 || limit.starts() < 0 || (limit.concurrent() == 0 && limit.starts() == 0)) {
            return invalid(
                    limit, "it needs a positive number, and none may be negative", "set concurrent, starts or both");
        } else if (limit.periodMillis() <= 0) {
            return invalid(limit, "per is \"" + limit.per().text() + "\"", "use a positive duration, such as \"10s\"");
        }
        return byName.computeIfAbsent(limit.name(), _ -> limit).agreesWith(limit)
                ? List.of()
                : invalid(
                        limit,
                        "another @Limit named " + limit.name() + " has different values",
                        "give both the same values, or different names");
    }

    private static List<Violation> invalid(LimitModel limit, String reason, String help) {
        return List.of(Violation.of(Code.INVALID_LIMIT, limit.origin(), "invalid @Limit: " + reason)
                .help(help));
    }
}
