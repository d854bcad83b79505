package dev.casty.journal.tool.live;

import static dev.casty.journal.tool.live.Json.has;
import static dev.casty.journal.tool.live.Json.literal;
import static dev.casty.journal.tool.live.Json.number;
import static dev.casty.journal.tool.live.Json.text;
import static dev.casty.journal.tool.live.Json.texts;

import dev.casty.inspect.Operations;
import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.TextTable;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Prints what a running system reports. Each method returns the command's exit status. */
record LiveReports(DashboardClient client, PrintStream out) {
    int effects(Map<String, String> filter, int limit) {
        var last = printPages("effects", "effects", filter, limit, this::printEffect);
        out.println(Text.number(number(last, "failing")) + " failing, "
                + Text.count(number(last, "deadLetters"), "dead letter", "dead letters") + ", "
                + Text.number(number(last, "pending")) + " pending");
        return printGaps(last);
    }

    private void printEffect(JsonNode effect) {
        boolean isScheduled = text(effect, "kind").equals("reminder") && number(effect, "age") == 0;
        var timing = isScheduled ? "due " + time(effect, "since") : "age " + duration(effect, "age");
        out.println(text(effect, "status") + " " + text(effect, "kind") + " " + text(effect, "message") + " from "
                + text(effect, "actor") + " to " + text(effect, "receiver"));
        out.println("  id " + text(effect, "id") + ", " + (has(effect, "since") ? timing : "age unknown") + ", "
                + Text.count(number(effect, "attempts"), "attempt", "attempts"));
        if (has(effect, "lastError")) {
            out.println("  " + text(effect, "lastError"));
        }
    }

    int search(Map<String, String> parameters, int limit) {
        return printGaps(printPages(
                "search",
                "actors",
                parameters,
                limit,
                each -> out.println(text(each, "path") + "  " + text(each, "type"))));
    }

    /** Prints items until the limit, the end or the first incomplete page, and returns the last page. */
    private JsonNode printPages(
            String view, String field, Map<String, String> filter, int limit, Consumer<JsonNode> printer) {
        var parameters = new HashMap<>(filter);
        parameters.put("limit", String.valueOf(Math.min(limit, Operations.MAX_LIMIT)));
        int remaining = limit;
        JsonNode page;
        do {
            page = client.get(view, parameters);
            var items = page.path(field);
            items.valueStream().limit(remaining).forEach(printer);
            out.flush();
            remaining -= items.size();
            parameters.put("cursor", page.path("next").asString(""));
        } while (remaining > 0 && has(page, "next") && texts(page, "gaps").isEmpty());
        if (remaining < 0 || has(page, "next")) {
            out.println("only the first " + Text.number(limit - Math.max(0, remaining)) + " are shown");
        } else if (remaining == limit) {
            out.println("no matching " + field);
        }
        return page;
    }

    private int printGaps(JsonNode page) {
        texts(page, "gaps").forEach(each -> out.println("incomplete: " + each));
        return texts(page, "gaps").isEmpty() ? ExitStatus.OK : ExitStatus.FAILED;
    }

    int state(Map<String, String> parameters) {
        var state = client.get("state", parameters);
        var place = text(state, "inMemory").equals("true") ? "in memory on " + text(state, "node") : "passivated";
        out.println(text(state, "path") + "  " + text(state, "type") + ", "
                + (text(state, "deleted").equals("true") ? "deleted" : place));
        state.path("fields").forEach(each -> out.println("  " + text(each, "name") + " = " + literal(each, "value")));
        for (var each : state.path("requests")) {
            out.println("  request " + text(each, "message") + ": " + text(each, "outcome"));
        }
        for (var each : state.path("events")) {
            out.println("  event " + text(each, "type") + " at " + text(each, "position"));
        }
        out.println(text(state, "note"));
        var history = new TextTable(" entry", "time", "message", "changed");
        for (var entry : state.path("history")) {
            var fields = entry.path("changed").valueStream().map(each -> text(each, "name"));
            var changed = Stream.concat(fields, texts(entry, "parts").stream()).toList();
            history.add(text(entry, "number"), time(entry, "time"), text(entry, "message"), String.join(", ", changed));
        }
        history.print(out);
        return ExitStatus.OK;
    }

    int nodes() {
        var nodes = client.get("nodes", Map.of()).path("nodes");
        var table = new TextTable("node", "version", " uptime", " lease", "journal");
        nodes.forEach(each -> table.add(
                text(each, "node"),
                text(each, "version"),
                duration(each, "uptime"),
                duration(each, "lease"),
                text(each, "journal")));
        table.print(out);
        nodes.forEach(node -> texts(node, "problems").forEach(each -> out.println(text(node, "node") + ": " + each)));
        return nodes.valueStream().allMatch(each -> text(each, "answered").equals("true"))
                ? ExitStatus.OK
                : ExitStatus.FAILED;
    }

    int projections() {
        var projections = client.get("data", Map.of()).path("projections");
        var table = new TextTable("projection", " behind", " lag", " built", "error");
        projections.forEach(each -> table.add(
                text(each, "name"),
                Text.number(number(each, "behind")),
                duration(each, "lag"),
                number(each, "percent") + "%",
                text(each, "error")));
        table.print(out);
        return ExitStatus.OK;
    }

    int sagas() {
        var overview = client.get("sagas", Map.of());
        var table = new TextTable("class", "phase", "step", " sagas", "since", "oldest");
        overview.path("groups")
                .forEach(each -> table.add(
                        text(each, "type"),
                        text(each, "phase"),
                        text(each, "step"),
                        Text.number(number(each, "count")),
                        time(each, "since"),
                        texts(each, "oldest").getFirst()));
        table.print(out);
        overview.path("waiting").forEach(this::printWaiting);
        if (number(overview, "waitingCount") > 0) {
            out.println(Text.count(number(overview, "waitingCount"), "saga waits", "sagas wait") + " for an operator");
        }
        return printGaps(overview);
    }

    private void printWaiting(JsonNode saga) {
        out.println(text(saga, "path") + " waits at " + text(saga, "step") + " (" + text(saga, "phase") + ", since "
                + time(saga, "since") + ")");
        out.println("  " + text(saga, "reason"));
    }

    int repairs() {
        var jobs = client.get("repairs", Map.of()).path("repairs");
        for (var job : jobs) {
            out.println(LiveRepair.summary(job));
            out.println("  " + time(job, "time") + " by " + text(job, "operator") + ": " + literal(job, "request"));
        }
        out.println(Text.count(jobs.size(), "recent repair", "recent repairs"));
        return ExitStatus.OK;
    }

    private static String time(JsonNode value, String field) {
        return has(value, field)
                ? Instant.ofEpochSecond(number(value, field) / 1_000).toString()
                : "-";
    }

    /** Formats milliseconds as in {@code 1h5m3s}. It rounds up, so that only an expired lease shows as zero. */
    private static String duration(JsonNode value, String field) {
        var rounded = Duration.ofSeconds(Math.ceilDiv(number(value, field), 1_000));
        return has(value, field) ? rounded.toString().substring("PT".length()).toLowerCase(Locale.ROOT) : "-";
    }
}
