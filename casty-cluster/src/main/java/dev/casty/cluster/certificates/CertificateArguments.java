package dev.casty.cluster.certificates;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Parses the command line of {@code casty-certificates}: a command, followed by options with one value each. */
record CertificateArguments(String synopsis, Map<String, String> options) {
    private static final String COMMANDS = "ca, node, help";
    private static final int MAX_DAYS = 36_500;

    static CertificateCommand parse(List<String> args) {
        if (args.isEmpty()) {
            throw new UsageException(
                    "missing command; expected one of " + COMMANDS + ". See `casty-certificates help`");
        }
        var rest = args.subList(1, args.size());
        return args.contains("--help") ? CertificateHelp::print : command(args.getFirst(), rest);
    }

    private static CertificateCommand command(String name, List<String> rest) {
        return switch (name) {
            case "ca" -> read(CaCommand.SYNOPSIS, rest).ca();
            case "node" -> read(NodeCommand.SYNOPSIS, rest).node();
            case "help" -> CertificateHelp::print;
            default -> throw new UsageException("unknown command '" + name + "'; expected one of " + COMMANDS);
        };
    }

    /** Accepts {@code --option value} and {@code --option=value} for the options in the command's synopsis. */
    private static CertificateArguments read(String synopsis, List<String> words) {
        var arguments = new CertificateArguments(synopsis, new HashMap<>());
        for (var rest = words.iterator(); rest.hasNext(); ) {
            var word = rest.next();
            int equals = word.indexOf('=');
            var option = equals < 0 ? word : word.substring(0, equals);
            arguments.expectKnown(option);
            if (equals < 0 && !rest.hasNext()) {
                throw arguments.usageError(option + " needs a value");
            }
            arguments.put(option, equals < 0 ? rest.next() : word.substring(equals + 1));
        }
        return arguments;
    }

    private void expectKnown(String option) {
        boolean known = option.startsWith("--")
                && Stream.of(synopsis.split("[ \\[\\]]")).anyMatch(option::equals);
        if (!known) {
            throw usageError("unknown option '" + option + "'");
        }
    }

    private void put(String option, String value) {
        if (value.isBlank()) {
            throw usageError(option + " needs a value");
        }
        if (options.put(option, value) != null) {
            throw usageError(option + " must not be repeated");
        }
    }

    private UsageException usageError(String problem) {
        return new UsageException(problem + ": casty-certificates " + synopsis);
    }

    private CaCommand ca() {
        var name = options.getOrDefault("--name", CaCommand.DEFAULT_NAME);
        return new CaCommand(folder(), name, days(CaCommand.DEFAULT_DAYS));
    }

    private NodeCommand node() {
        var name = required("--name", "the base name of the node's files");
        var hosts = required("--host", "the node's advertised hosts, such as node-1.example,10.0.0.5");
        return new NodeCommand(folder(), name, NodeCommand.hosts(hosts), days(NodeCommand.DEFAULT_DAYS));
    }

    private CertificateFolder folder() {
        var name = required("--folder", "the folder for the files of the CA and its nodes");
        try {
            return new CertificateFolder(Path.of(name));
        } catch (InvalidPathException _) {
            throw new UsageException("'" + name + "' is not a valid folder name");
        }
    }

    private String required(String option, String meaning) {
        var value = options.get(option);
        if (value == null) {
            throw usageError(option + " is missing, " + meaning);
        }
        return value;
    }

    private Duration days(int defaultDays) {
        var text = options.getOrDefault("--days", String.valueOf(defaultDays));
        try {
            int days = Integer.parseInt(text);
            if (days >= 1 && days <= MAX_DAYS) {
                return Duration.ofDays(days);
            }
        } catch (NumberFormatException _) {
            // Reported below.
        }
        throw new UsageException("--days must be between 1 and " + MAX_DAYS + ", but was '" + text + "'");
    }
}
