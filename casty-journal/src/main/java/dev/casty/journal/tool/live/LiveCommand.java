package dev.casty.journal.tool.live;

import dev.casty.journal.tool.command.Command;
import dev.casty.journal.tool.console.UsageException;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.ParseResult;

/**
 * Runs one of the {@code live} commands.
 *
 * @param parsed the arguments of a subcommand of {@link LiveSyntax}
 */
public record LiveCommand(ParseResult parsed, Map<String, String> environment) implements Command {
    @Override
    public int run(PrintStream out) {
        var url = parsed.matchedPositionalValue(0, "");
        try (var client = new DashboardClient(url, environment, parsed.matchedOptionValue("--insecure", false))) {
            return run(client, out);
        }
    }

    private int run(DashboardClient client, PrintStream out) {
        var name = parsed.commandSpec().name();
        var parameters = parameters();
        var reports = new LiveReports(client, out);
        int limit = parsed.matchedOptionValue("--limit", LiveSyntax.DEFAULT_LIMIT);
        if (limit < 1) {
            throw new UsageException("--limit must be positive, but was " + limit);
        }
        return switch (name) {
            case "effects" -> reports.effects(parameters, limit);
            case "search" -> reports.search(parameters, limit);
            case "state" -> reports.state(parameters);
            case "nodes" -> reports.nodes();
            case "repairs" -> reports.repairs();
            case "projections" -> reports.projections();
            case "sagas" -> reports.sagas();
            case "check-migration", "backup" -> new LiveRepair(client, name, parameters, out).run(true);
            default -> new LiveRepair(client, name, parameters, out).run(parsed.matchedOptionValue("--yes", false));
        };
    }

    /** Returns the string options and the operand after the URL, which are named after the API's parameters. */
    private Map<String, String> parameters() {
        var parameters = new LinkedHashMap<String, String>();
        parsed.matchedOptions().stream()
                .filter(each -> each.type() == String.class)
                .forEach(each -> parameters.put(each.longestName().substring(2), each.getValue()));
        parsed.matchedPositionals().stream()
                .skip(1)
                .forEach(each -> parameters.put(each.paramLabel().toLowerCase(Locale.ROOT), each.getValue()));
        return parameters;
    }
}
