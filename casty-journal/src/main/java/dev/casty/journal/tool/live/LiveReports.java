package dev.casty.journal.tool.live;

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

/** Prints what a running system reports. Each method returns the command's exit status. */
record LiveReports(DashboardClient client, PrintStream out) {
    int effects(Map<String, String> filter, int limit) {
        var last = printPages("effects", "effects", filter, limit, this::printEffect);
        out.println(Text.number(last.number("failing")) + " failing, "
                + Text.count(last.number("deadLetters"), "dead letter", "dead letters") + ", "
                + Text.number(last.number("pending")) + " pending");
        return printGaps(last);
    }

    private void printEffect(JsonValue effect) {
        boolean isScheduled = effect.text("kind").equals("reminder") && effect.number("age") == 0;
        var timing = isScheduled ? "due " + time(effect, "since") : "age " + duration(effect, "age");
        out.println(effect.text("status") + " " + effect.text("kind") + " " + effect.text("message") + " from "
                + effect.text("actor") + " to " + effect.text("receiver"));
        out.println("  id " + effect.text("id") + ", " + (effect.has("since") ? timing : "age unknown") + ", "
                + Text.count(effect.number("attempts"), "attempt", "attempts"));
        if (effect.has("lastError")) {
            out.println("  " + effect.text("lastError"));
        }
    }

    int search(Map<String, String> parameters, int limit) {
        return printGaps(printPages(
                "search",
                "actors",
                parameters,
                limit,
                each -> out.println(each.text("path") + "  " + each.text("type"))));
    }

    /** Prints items until the limit, the end or the first incomplete page, and returns the last page. */
    private JsonValue printPages(
            String view, String field, Map<String, String> filter, int limit, Consumer<JsonValue> printer) {
        var parameters = new HashMap<>(filter);
        parameters.put("limit", String.valueOf(Math.min(limit, Operations.MAX_LIMIT)));
        int remaining = limit;
        JsonValue page;
        do {
            page = client.get(view, parameters);
            var items = page.get(field).items();
            items.stream().limit(remaining).forEach(printer);
            out.flush();
            remaining -= items.size();
            parameters.put("cursor", page.get("next").raw());
        } while (remaining > 0 && page.has("next") && page.texts("gaps").isEmpty());
        if (remaining < 0 || page.has("next")) {
            out.println("only the first " + Text.number(limit - Math.max(0, remaining)) + " are shown");
        } else if (remaining == limit) {
            out.println("no matching " + field);
        }
        return page;
    }

    private int printGaps(JsonValue page) {
        page.texts("gaps").forEach(each -> out.println("incomplete: " + each));
        return page.texts("gaps").isEmpty() ? ExitStatus.OK : ExitStatus.FAILED;
    }

    int state(Map<String, String> parameters) {
        var state = client.get("state", parameters);
        var place = state.text("inMemory").equals("true") ? "in memory on " + state.text("node") : "passivated";
        out.println(state.text("path") + "  " + state.text("type") + ", "
                + (state.text("deleted").equals("true") ? "deleted" : place));
        state.get("fields").items().forEach(each -> out.println("  " + each.text("name") + " = " + each.get("value")));
        for (var each : state.get("requests").items()) {
            out.println("  request " + each.text("message") + ": " + each.text("outcome"));
        }
        for (var each : state.get("events").items()) {
            out.println("  event " + each.text("type") + " at " + each.text("position"));
        }
        out.println(state.text("note"));
        var history = new TextTable(" entry", "time", "message", "changed");
        for (var entry : state.get("history").items()) {
            var fields = entry.get("changed").items().stream().map(each -> each.text("name"));
            var changed = Stream.concat(fields, entry.texts("parts").stream()).toList();
            history.add(entry.text("number"), time(entry, "time"), entry.text("message"), String.join(", ", changed));
        }
        history.print(out);
        return ExitStatus.OK;
    }

    int nodes() {
        var nodes = client.get("nodes", Map.of()).get("nodes").items();
        var table = new TextTable("node", "version", " uptime", " lease", "journal");
        nodes.forEach(each -> table.add(
                each.text("node"),
                each.text("version"),
                duration(each, "uptime"),
                duration(each, "lease"),
                each.text("journal")));
        table.print(out);
        nodes.forEach(node -> node.texts("problems").forEach(each -> out.println(node.text("node") + ": " + each)));
        return nodes.stream().allMatch(each -> each.text("answered").equals("true"))
                ? ExitStatus.OK
                : ExitStatus.FAILED;
    }

    int projections() {
        var projections = client.get("data", Map.of()).get("projections").items();
        var table = new TextTable("projection", " behind", " lag", " built", "error");
        projections.forEach(each -> table.add(
                each.text("name"),
                Text.number(each.number("behind")),
                duration(each, "lag"),
                each.number("percent") + "%",
                each.text("error")));
        table.print(out);
        return ExitStatus.OK;
    }

    int sagas() {
        var overview = client.get("sagas", Map.of());
        var table = new TextTable("class", "phase", "step", " sagas", "since", "oldest");
        overview.get("groups")
                .items()
                .forEach(each -> table.add(
                        each.text("type"),
                        each.text("phase"),
                        each.text("step"),
                        Text.number(each.number("count")),
                        time(each, "since"),
                        each.texts("oldest").getFirst()));
        table.print(out);
        overview.get("waiting").items().forEach(this::printWaiting);
        if (overview.number("waitingCount") > 0) {
            out.println(Text.count(overview.number("waitingCount"), "saga waits", "sagas wait") + " for an operator");
        }
        return printGaps(overview);
    }

    private void printWaiting(JsonValue saga) {
        out.println(saga.text("path") + " waits at " + saga.text("step") + " (" + saga.text("phase") + ", since "
                + time(saga, "since") + ")");
        out.println("  " + saga.text("reason"));
    }

    int repairs() {
        var jobs = client.get("repairs", Map.of()).get("repairs").items();
        for (var job : jobs) {
            out.println(LiveRepair.summary(job));
            out.println("  " + time(job, "time") + " by " + job.text("operator") + ": " + job.get("request"));
        }
        out.println(Text.count(jobs.size(), "recent repair", "recent repairs"));
        return ExitStatus.OK;
    }

    private static String time(JsonValue value, String field) {
        return value.has(field)
                ? Instant.ofEpochSecond(value.number(field) / 1_000).toString()
                : "-";
    }

    /** Formats milliseconds as in {@code 1h5m3s}. It rounds up, so that only an expired lease shows as zero. */
    private static String duration(JsonValue value, String field) {
        var rounded = Duration.ofSeconds(Math.ceilDiv(value.number(field), 1_000));
        return value.has(field) ? rounded.toString().substring("PT".length()).toLowerCase(Locale.ROOT) : "-";
    }
}
