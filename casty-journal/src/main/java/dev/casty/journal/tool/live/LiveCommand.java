package dev.casty.journal.tool.live;

import dev.casty.journal.tool.command.Command;
import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.UsageException;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Parses and runs one of the {@code live} commands. */
public final class LiveCommand implements Command {
    private final List<String> args;
    private final Map<String, String> environment;

    /**
     * Creates the command.
     *
     * @param args the arguments after {@code live}
     */
    public LiveCommand(List<String> args, Map<String, String> environment) {
        this.args = List.copyOf(args);
        this.environment = environment;
    }

    @Override
    public int run(PrintStream out) {
        var root = parse();
        var parsed = root.hasSubcommand() && !root.isUsageHelpRequested() ? root.subcommand() : root;
        if (parsed == root || parsed.isUsageHelpRequested()) {
            out.print(parsed.commandSpec().commandLine().getUsageMessage(Ansi.OFF));
            return parsed.isUsageHelpRequested() ? ExitStatus.OK : ExitStatus.FAILED;
        }
        var url = parsed.matchedPositionalValue(0, "");
        try (var client = new DashboardClient(url, environment, parsed.matchedOptionValue("--insecure", false))) {
            return run(parsed, client, out);
        }
    }

    private static int run(ParseResult parsed, DashboardClient client, PrintStream out) {
        var name = parsed.commandSpec().name();
        var parameters = parameters(parsed);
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

    private ParseResult parse() {
        try {
            return new CommandLine(LiveSyntax.spec()).setExpandAtFiles(false).parseArgs(args.toArray(String[]::new));
        } catch (ParameterException e) {
            throw new UsageException(Text.printable(e.getMessage()) + "; see `"
                    + e.getCommandLine().getCommandSpec().qualifiedName() + " --help`");
        }
    }

    /** Returns the string options and the operand after the URL, which are named after the API's parameters. */
    private static Map<String, String> parameters(ParseResult parsed) {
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
