package dev.casty.journal.tool.live;

import static dev.casty.journal.tool.live.Json.has;
import static dev.casty.journal.tool.live.Json.number;
import static dev.casty.journal.tool.live.Json.text;
import static dev.casty.journal.tool.live.Json.texts;

import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.UsageException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Requests a repair, and prints its progress until it ends. */
record LiveRepair(DashboardClient client, String action, Map<String, String> target, PrintStream out) {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final int PREVIEW_LIMIT = 10;

    /** The effects to which each action applies. */
    private static final Map<String, Map<String, String>> SCOPES = Map.of(
            "retry", Map.of("status", "failing"),
            "resend", Map.of("status", "dead-letter"),
            "drop", Map.of("kind", "delivery,event,call,reply,stashed,cleanup"),
            "fire", Map.of("kind", "reminder"),
            "cancel", Map.of("kind", "reminder"));

    /** The work that an operator takes over with each action. */
    private static final Map<String, String> DUTIES = Map.of(
            "skip-step",
            "The saga continues as if the step or its undo method had succeeded. Check how much of it was done, and do"
                    + " the rest by hand.",
            "undo-saga",
            "The saga runs its undo methods, even past its point of no return. Reverse the steps without an undo"
                    + " method by hand.");

    int run(boolean confirmed) {
        if (!confirmed) {
            preview();
            var missing = target.isEmpty() ? "a filter, such as --status, and --yes" : "--yes";
            throw new UsageException("nothing was changed. To " + action + ", add " + missing);
        }
        var job = client.repair(action, target);
        while (text(job, "state").equals("running")) {
            out.println(summary(job));
            out.flush();
            job = poll(job);
        }
        out.println(summary(job));
        texts(job, "problems").forEach(each -> out.println("  " + each));
        if (SCOPES.containsKey(action)
                && number(job, "repaired") + number(job, "skipped") + number(job, "failed") == 0) {
            out.println("  no effect matched; spell paths and classes as `casty-journal live effects` shows them");
        }
        return text(job, "state").equals("completed") || action.equals("stop") ? ExitStatus.OK : ExitStatus.FAILED;
    }

    private void preview() {
        if (DUTIES.containsKey(action)) {
            out.println(DUTIES.get(action));
        }
        var scope = SCOPES.get(action);
        if (scope != null) {
            var filter = new HashMap<>(scope);
            filter.putAll(target);
            new LiveReports(client, out).effects(filter, PREVIEW_LIMIT);
        }
    }

    private JsonNode poll(JsonNode job) {
        try {
            Thread.sleep(POLL_INTERVAL);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new UsageException("interrupted; the repair continues");
        }
        return client.get(
                "repairs",
                Map.of(
                        "job",
                        job.path("job").asString(""),
                        "node",
                        job.path("node").asString("")));
    }

    static String summary(JsonNode job) {
        var done = switch (text(job.path("request"), "action")) {
            case "check-migration" -> " would be migrated, ";
            case "backup" -> " backed up, ";
            default -> " repaired, ";
        };
        return "repair " + text(job, "job") + " on " + text(job, "node") + " " + text(job, "state") + ": "
                + Text.number(number(job, "repaired")) + done
                + Text.number(number(job, "skipped")) + " skipped, " + Text.number(number(job, "failed"))
                + " failed" + (has(job, "note") ? "; " + text(job, "note") : "");
    }
}
