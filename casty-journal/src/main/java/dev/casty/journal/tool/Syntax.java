package dev.casty.journal.tool;

import dev.casty.journal.tool.console.Suggestions;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.UsageException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The operands and flags of one command.
 *
 * @param synopsis the command as the help shows it, such as {@code rescue FOUNDERS DIR... [--yes]}
 * @param hint the explanation for every usage error, or an empty string to derive one from the synopsis
 */
record Syntax(String synopsis, String hint) {
    /** The arguments of a command that match its syntax. */
    record Parsed(List<String> operands, Set<String> flags) {
        private static Parsed of(List<String> words) {
            return new Parsed(
                    words.stream().filter(each -> !isFlag(each)).toList(),
                    words.stream().filter(Syntax::isFlag).collect(Collectors.toSet()));
        }

        String get(int index) {
            return operands.get(index);
        }

        boolean has(String flag) {
            return flags.contains(flag);
        }
    }

    /** Anything else is an operand, because a directory, a cluster id or a message id may start with - or @. */
    static boolean isFlag(String argument) {
        return argument.startsWith("--");
    }

    String name() {
        return synopsis.substring(0, synopsis.indexOf(' '));
    }

    Parsed parse(List<String> args) {
        var words = List.of(synopsis.replaceAll("[\\[\\]]", "").split(" ", -1));
        var expected = Parsed.of(words.subList(1, words.size()));
        var given = Parsed.of(args);
        rejectUnknownFlags(given.flags(), expected.flags());
        int surplus = given.operands().size() - expected.operands().size();
        if (surplus < 0 || (surplus > 0 && !synopsis.contains("..."))) {
            throw hint.isEmpty() ? wrongOperandCount(given.operands().size()) : usageWithHint();
        }
        return given;
    }

    private void rejectUnknownFlags(Set<String> given, Set<String> known) {
        var unknown =
                given.stream().filter(each -> !known.contains(each)).sorted().findFirst();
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

    private UsageException wrongOperandCount(int count) {
        return new UsageException("casty-journal " + synopsis + ", not " + count + " words after " + name()
                + ". DIR is the journal's directory, or the URL of its database"
                + (synopsis.contains(" PATH") ? ", PATH the actor's path, as `list` shows it" : "")
                + (synopsis.contains(" FILE") ? ", FILE the file with its state" : "")
                + (synopsis.contains(" ID") ? ", ID that of the message, as `dead-letters` shows it" : ""));
    }
}
