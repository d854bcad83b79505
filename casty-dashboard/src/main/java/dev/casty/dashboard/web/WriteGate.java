package dev.casty.dashboard.web;

import java.util.function.BiFunction;

/**
 * The only way in for requests that change the system, whether they come from the page, the command line or the
 * actuator. It passes on only those that are authorized and confirmed.
 *
 * @param repairs takes the operator's name and the fields of the request's body
 */
public record WriteGate(WriteAccess access, AuditLog audit, BiFunction<String, Request, Response> repairs) {
    Response respond(HttpCall call) {
        var operator = authorize(call);
        if (call.body().length > HttpCall.MAX_BODY_BYTES) {
            return Response.text(
                    Response.CONTENT_TOO_LARGE, "the body must not exceed " + HttpCall.MAX_BODY_BYTES + " bytes");
        }
        if (call.address().getRawQuery() != null) {
            throw new IllegalArgumentException("the parameters of a repair must be in its body, not in its URL");
        }
        var fields = Json.readFlatObject(call.body());
        if (!"true".equals(fields.remove("confirm"))) {
            throw new IllegalArgumentException("nothing was changed, because a repair must have \"confirm\": true");
        }
        return repairs.apply(operator, new Request(call.address().getPath(), fields));
    }

    private String authorize(HttpCall call) {
        try {
            return access.authorize(call);
        } catch (StatusException e) {
            audit.refused(access.operator(call).orElse(call.user()), String.valueOf(e.getMessage()));
            throw e;
        }
    }
}
