package dev.casty.journal.tool;

import dev.casty.journal.tool.command.Command;
import dev.casty.journal.tool.command.CopyCommand;
import dev.casty.journal.tool.command.DeadLetterCommand;
import dev.casty.journal.tool.command.DeadLetterCommand.Action;
import dev.casty.journal.tool.command.DeleteCommand;
import dev.casty.journal.tool.command.EditTarget;
import dev.casty.journal.tool.command.ExplainCommand;
import dev.casty.journal.tool.command.ExportCommand;
import dev.casty.journal.tool.command.ImportCommand;
import dev.casty.journal.tool.command.ListCommand;
import dev.casty.journal.tool.command.ListDeadLettersCommand;
import dev.casty.journal.tool.command.RenameClusterCommand;
import dev.casty.journal.tool.command.RescueCommand;
import dev.casty.journal.tool.command.RestoreCommand;
import dev.casty.journal.tool.command.ShowCommand;
import dev.casty.journal.tool.command.UpgradeTablesCommand;
import dev.casty.journal.tool.command.VerifyBackupCommand;
import dev.casty.journal.tool.command.VerifyDatabaseCommand;
import dev.casty.journal.tool.command.VerifyDirectoryCommand;
import dev.casty.journal.tool.console.Progress;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.UsageException;
import dev.casty.journal.tool.live.LiveCommand;
import dev.casty.journal.tool.location.DatabaseLocation;
import dev.casty.journal.tool.location.DirectoryLocation;
import dev.casty.journal.tool.location.JournalLocation;
import dev.casty.postgres.journal.StateTables;
import dev.casty.runtime.storage.backup.StoredBackup;
import dev.casty.runtime.storage.journal.StateForm;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Creates the {@link Command} for a command line that matches {@link JournalSyntax}. */
record CommandFactory(List<StateForm> forms, Progress progress) {
    private static final String YES = "--yes";
    private static final Pattern URL_WITH_PASSWORD =
            Pattern.compile("(?i)[a-z][\\w+:-]+:(/+[^/]*:.*@|.*[?&]password=).*");

    /** The operands of a command in their order, and its flags. */
    private record Parsed(List<String> operands, Set<String> flags) {
        Parsed(ParseResult result) {
            this(
                    result.matchedPositionalsSet().stream()
                            .flatMap(each -> each.originalStringValues().stream())
                            .toList(),
                    result.matchedOptions().stream()
                            .map(OptionSpec::longestName)
                            .collect(Collectors.toSet()));
        }

        String get(int index) {
            return operands.get(index);
        }

        boolean has(String flag) {
            return flags.contains(flag);
        }
    }

    Command create(ParseResult result) {
        if (result.commandSpec().parent().name().equals("live")) {
            return new LiveCommand(result, System.getenv());
        }
        var in = new Parsed(result);
        return switch (result.commandSpec().name()) {
            case "list" -> new ListCommand(location(in));
            case "show" -> new ShowCommand(location(in), in.get(1), in.has("--entries"), in.has("--full"));
            case "verify" -> check(location(in), false);
            case "explain" -> check(location(in), true);
            case "dead-letters" -> new ListDeadLettersCommand(location(in));
            case "export" -> new ExportCommand(location(in), in.get(1), file(in.get(2)));
            case "import" -> new ImportCommand(location(in), file(in.get(1)), in.has(YES));
            case "delete" -> new DeleteCommand(target(in, 1), in.operands().getLast(), in.has(YES), in.has("--purge"));
            case "resend" -> deadLetter(in, Action.RESEND);
            case "drop" -> deadLetter(in, Action.DROP);
            case "copy" -> copy(in);
            case "restore" -> restore(in);
            case "rescue" -> rescue(in);
            case "rename-cluster" -> new RenameClusterCommand(database(in), in.get(1), in.get(2));
            case "upgrade-tables" -> new UpgradeTablesCommand(database(in), in.has(YES));
            case String name -> throw new IllegalStateException("the command " + name + " has no implementation");
        };
    }

    private static Command check(JournalLocation location, boolean explains) {
        return switch (location) {
            case DirectoryLocation directory
            when StoredBackup.isBackup(directory.path()) -> new VerifyBackupCommand(directory.path());
            case DirectoryLocation directory ->
                explains ? new ExplainCommand(directory) : new VerifyDirectoryCommand(directory);
            case DatabaseLocation database -> new VerifyDatabaseCommand(database, explains);
        };
    }

    private Command deadLetter(Parsed in, Action action) {
        int last = in.operands().size() - 1;
        return new DeadLetterCommand(target(in, 2), in.get(last - 1), in.get(last), action, in.has(YES));
    }

    private EditTarget target(Parsed in, int trailingOperands) {
        var names = in.operands().subList(0, in.operands().size() - trailingOperands);
        return new EditTarget(names.stream().map(this::location).toList(), in.has("--all-nodes"));
    }

    private Command copy(Parsed in) {
        var locations = in.operands().stream().map(this::location).toList();
        return new CopyCommand(locations.subList(0, locations.size() - 1), locations.getLast(), in.flags());
    }

    private Command restore(Parsed in) {
        var targets = in.operands().stream().skip(1).map(CommandFactory::file).toList();
        return new RestoreCommand(file(in.get(0)), targets, forms);
    }

    private Command rescue(Parsed in) {
        var directories = in.operands().stream()
                .skip(1)
                .map(each -> new DirectoryLocation(file(each), forms, progress))
                .toList();
        return new RescueCommand(List.of(in.get(0).split(",", -1)), directories, forms, in.has(YES));
    }

    private DatabaseLocation database(Parsed in) {
        if (location(in) instanceof DatabaseLocation database) {
            return database;
        }
        throw new UsageException("URL must be the URL of a database, such as postgresql://user@host/shop");
    }

    private static Path file(String name) {
        try {
            return Path.of(name);
        } catch (InvalidPathException _) {
            throw new UsageException(Text.printable(name) + " is not a valid file name" + Text.localeHint(name));
        }
    }

    private JournalLocation location(Parsed in) {
        return location(in.get(0));
    }

    private JournalLocation location(String name) {
        if (!StateTables.isUrl(name) && URL_WITH_PASSWORD.matcher(name).matches()) {
            // Taken for a directory, it would be printed in the next message.
            throw new UsageException("a database's URL must begin with postgresql:// and must not contain a password."
                    + " Set PGPASSWORD, or add the password to ~/.pgpass");
        }
        try {
            return StateTables.isUrl(name)
                    ? new DatabaseLocation(name, StateTables.at(name, System.getenv()), forms, progress)
                    : new DirectoryLocation(Path.of(name), forms, progress);
        } catch (InvalidPathException _) {
            throw new UsageException(Text.printable(name) + " is not a valid directory name" + Text.localeHint(name));
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }
}
