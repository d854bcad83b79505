package dev.casty.journal.tool;

import dev.casty.journal.tool.console.Suggestions;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.UsageException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;

/**
 * The operands and flags of one command, which it parses with picocli.
 *
 * @param synopsis the command as the help shows it, such as {@code rescue FOUNDERS DIR... [--yes]}
 * @param hint the explanation for every usage error, or an empty string to derive one from the synopsis
 */
record Syntax(String synopsis, String hint) {
    /** The arguments of a command that match its syntax. */
    record Parsed(List<String> operands, Set<String> flags) {
        String get(int index) {
            return operands.get(index);
        }

        boolean has(String flag) {
            return flags.contains(flag);
        }
    }

    static boolean isFlag(String argument) {
        return argument.startsWith("--");
    }

    String name() {
        return synopsis.substring(0, synopsis.indexOf(' '));
    }

    Parsed parse(List<String> args) {
        var spec = spec();
        rejectUnknownFlags(args, spec.optionsMap().keySet());
        try {
            var result = new CommandLine(spec).parseArgs(args.toArray(String[]::new));
            return new Parsed(
                    spec.positionalParameters().stream()
                            .flatMap(each -> each.originalStringValues().stream())
                            .toList(),
                    result.matchedOptions().stream()
                            .map(OptionSpec::longestName)
                            .collect(Collectors.toSet()));
        } catch (ParameterException e) {
            throw hint.isEmpty() ? wrongOperandCount(args) : usageWithHint();
        }
    }

    private CommandSpec spec() {
        var spec = CommandSpec.create();
        // A directory, a cluster id or a message id may start with - or @.
        spec.parser().unmatchedOptionsArePositionalParams(true).expandAtFiles(false);
        spec.parser().overwrittenOptionsAllowed(true);
        var words = List.of(synopsis.replaceAll("[\\[\\]]", "").split(" ", -1));
        words.stream()
                .filter(Syntax::isFlag)
                .forEach(each -> spec.addOption(OptionSpec.builder(each).build()));
        long operands = words.stream().skip(1).filter(each -> !isFlag(each)).count();
        for (int i = 0; i < operands; i++) {
            // Only the last operand can repeat in picocli, which is equivalent because they are returned as one list.
            boolean repeats = i == operands - 1 && synopsis.contains("...");
            spec.addPositional(PositionalParamSpec.builder()
                    .index(i + (repeats ? "..*" : ""))
                    .arity(repeats ? "1..*" : "1")
                    .type(repeats ? String[].class : String.class)
                    .required(true)
                    .build());
        }
        return spec;
    }

    /** Picocli would take an unknown flag for an operand, because operands may start with a dash. */
    private void rejectUnknownFlags(List<String> args, Set<String> known) {
        var unknown = args.stream()
                .filter(each -> isFlag(each) && !known.contains(each))
                .sorted()
                .findFirst();
        if (unknown.isPresent()) {
            throw hint.isEmpty()
                    ? new UsageException(name() + " has no option " + Text.printable(unknown.get())
                            + Suggestions.hint(unknown.get(), known) + ": casty-journal " + synopsis)
                    : usageWithHint();
        }
    }

    UsageException usageWithHint() {
        return new UsageException("casty-journal " + synopsis + ". " + hint);
    }

    private UsageException wrongOperandCount(List<String> args) {
        long count = args.stream().filter(each -> !isFlag(each)).count();
        return new UsageException("casty-journal " + synopsis + ", not " + count + " words after " + name()
                + ". DIR is the journal's directory, or the URL of its database"
                + (synopsis.contains(" PATH") ? ", PATH the actor's path, as `list` shows it" : "")
                + (synopsis.contains(" FILE") ? ", FILE the file with its state" : "")
                + (synopsis.contains(" ID") ? ", ID that of the message, as `dead-letters` shows it" : ""));
    }
}
