package dev.casty.journal.tool.syntax;

import dev.casty.journal.tool.command.Command;
import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.journal.tool.console.Suggestions;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.UsageException;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Parses a command line, and answers {@code help}, {@code --help} and {@code --version} itself. */
public final class Arguments {
    private static final Pattern PASSWORD = Pattern.compile("(?is):.*@|password");

    private Arguments() {}

    /**
     * Returns the command that the arguments select.
     *
     * @param factory creates a command from the parse result of the innermost subcommand
     * @throws UsageException if the arguments don't match the syntax
     */
    public static Command parse(CommandSpec syntax, List<String> args, Function<ParseResult, Command> factory) {
        var parsed = parse(syntax, args);
        while (parsed.hasSubcommand() && !parsed.isUsageHelpRequested() && !parsed.isVersionHelpRequested()) {
            parsed = parsed.subcommand();
        }
        var spec = parsed.commandSpec();
        if (parsed.isVersionHelpRequested()) {
            return printing(spec.version()[0] + System.lineSeparator());
        } else if (spec.helpCommand()) {
            var topic = spec.parent().subcommands().get(parsed.matchedPositionalValue(0, ""));
            return printing((topic == null ? spec.parent().commandLine() : topic).getUsageMessage(Ansi.OFF));
        } else if (parsed.isUsageHelpRequested()) {
            return printing(spec.commandLine().getUsageMessage(Ansi.OFF));
        } else if (!spec.subcommands().isEmpty()) {
            throw refusal("a command is required", spec);
        }
        return factory.apply(parsed);
    }

    private static ParseResult parse(CommandSpec syntax, List<String> args) {
        try {
            return new CommandLine(syntax).setExpandAtFiles(false).parseArgs(args.toArray(String[]::new));
        } catch (ParameterException e) {
            // picocli's messages quote the arguments.
            var reason = args.stream().anyMatch(PASSWORD.asPredicate())
                    ? "the arguments are invalid, and are not shown because they may contain a password"
                    : Text.printable(e.getMessage()) + suggestion(e);
            throw refusal(reason, e.getCommandLine().getCommandSpec());
        }
    }

    private static String suggestion(ParameterException e) {
        if (!(e instanceof UnmatchedArgumentException unknown)) {
            return "";
        }
        var spec = e.getCommandLine().getCommandSpec();
        var names = unknown.isUnknownOption() ? spec.optionsMap() : spec.subcommands();
        return Suggestions.hint(unknown.getUnmatched().getFirst(), names.keySet());
    }

    private static UsageException refusal(String reason, CommandSpec spec) {
        return new UsageException(reason + "; see `" + spec.qualifiedName() + " --help`");
    }

    private static Command printing(String text) {
        return out -> {
            out.print(text);
            return ExitStatus.OK;
        };
    }
}
