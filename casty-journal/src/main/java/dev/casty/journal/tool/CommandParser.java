package dev.casty.journal.tool;

import dev.casty.journal.tool.Syntax.Parsed;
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
import dev.casty.journal.tool.console.Suggestions;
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
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Defines the tool's commands, and parses the command line into a {@link Command}. Flags may appear anywhere. */
final class CommandParser {
    private static final String YES = "--yes";
    private static final Pattern URL_WITH_PASSWORD =
            Pattern.compile("(?i)[a-z][\\w+:-]+:(/+[^/]*:.*@|.*[?&]password=).*");
    private static final String COPY_HINT = "FROM is a journal, or there are those of all nodes of a cluster; TO has no"
            + " actor yet. Each is a directory, or the URL of a database";
    private static final String RESTORE_HINT =
            "BACKUP is the directory that a backup has created, and there is an empty DIR for each journal in it";
    private static final String RESCUE_HINT = "FOUNDERS are all founders of the cluster, as in node-1:7100,node-2:7100,"
            + " and the DIRs are the journals that are left";
    private static final Syntax RENAME_CLUSTER = new Syntax(
            "rename-cluster URL FROM TO",
            "URL is the database that the nodes share, FROM is the cluster id that its tables record, and TO is the new"
                    + " id");
    private static final Syntax UPGRADE_TABLES = new Syntax(
            "upgrade-tables URL --yes [--version-4]", "URL is the database, with a user who owns the tables");

    private final List<StateForm> forms;
    private final Progress progress;
    private final Map<String, Function<List<String>, Command>> commands = new LinkedHashMap<>();

    CommandParser(List<StateForm> forms, Progress progress) {
        this.forms = forms;
        this.progress = progress;
        add("list DIR", in -> new ListCommand(location(in)));
        add(
                "show DIR PATH [--entries] [--full]",
                in -> new ShowCommand(location(in), in.get(1), in.has("--entries"), in.has("--full")));
        add("verify DIR", in -> check(location(in), false));
        add("explain DIR", in -> check(location(in), true));
        add(new Syntax("copy FROM... TO [--dry-run] [--yes] [--cluster] [--alone]", COPY_HINT), this::copy);
        add("export DIR PATH FILE", in -> new ExportCommand(location(in), in.get(1), file(in.get(2))));
        add("import DIR FILE [--yes]", in -> new ImportCommand(location(in), file(in.get(1)), in.has(YES)));
        add(
                "delete DIR... PATH --yes [--purge] [--all-nodes]",
                in -> new DeleteCommand(target(in, 1), in.operands().getLast(), in.has(YES), in.has("--purge")));
        add("dead-letters DIR", in -> new ListDeadLettersCommand(location(in)));
        add("resend DIR... PATH ID [--all-nodes]", in -> deadLetter(in, Action.RESEND));
        add("drop DIR... PATH ID --yes [--all-nodes]", in -> deadLetter(in, Action.DROP));
        add(new Syntax("restore BACKUP DIR...", RESTORE_HINT), this::restore);
        add(new Syntax("rescue FOUNDERS DIR... [--yes]", RESCUE_HINT), this::rescue);
        add(RENAME_CLUSTER, in -> new RenameClusterCommand(database(in, RENAME_CLUSTER), in.get(1), in.get(2)));
        add(UPGRADE_TABLES, this::upgradeTables);
        commands.put("help", args -> Help::usage);
    }

    private void add(String synopsis, Function<Parsed, Command> factory) {
        add(new Syntax(synopsis, ""), factory);
    }

    private void add(Syntax syntax, Function<Parsed, Command> factory) {
        commands.put(syntax.name(), args -> factory.apply(syntax.parse(args)));
    }

    Command parse(List<String> args) {
        if (!args.isEmpty() && args.getFirst().equals("live")) {
            return new LiveCommand(args.subList(1, args.size()), System.getenv());
        } else if (args.contains("--version")) {
            return Help::version;
        } else if (args.contains("--help")) {
            return Help::usage;
        }
        var names = String.join(", ", commands.keySet());
        var name = args.stream()
                .filter(each -> !Syntax.isFlag(each))
                .findFirst()
                .orElseThrow(() ->
                        new UsageException("which command? One of " + names + "; `casty-journal help` explains them"));
        var parser = commands.get(name);
        if (parser == null) {
            throw new UsageException("there is no command '" + Text.printable(name) + "'"
                    + Suggestions.hint(name, commands.keySet()) + "; there are " + names);
        }
        var rest = new ArrayList<>(args);
        rest.remove(name);
        return parser.apply(rest);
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
        var targets = in.operands().stream().skip(1).map(CommandParser::file).toList();
        return new RestoreCommand(file(in.get(0)), targets, forms);
    }

    private Command rescue(Parsed in) {
        var directories = in.operands().stream()
                .skip(1)
                .map(each -> new DirectoryLocation(file(each), forms, progress))
                .toList();
        return new RescueCommand(List.of(in.get(0).split(",", -1)), directories, forms, in.has(YES));
    }

    private Command upgradeTables(Parsed in) {
        return new UpgradeTablesCommand(database(in, UPGRADE_TABLES), in.has("--version-4") ? 4 : 3, in.has(YES));
    }

    private DatabaseLocation database(Parsed in, Syntax syntax) {
        if (location(in) instanceof DatabaseLocation database) {
            return database;
        }
        throw syntax.usageWithHint();
    }

    private static Path file(String name) {
        try {
            return Path.of(name);
        } catch (InvalidPathException e) {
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
        } catch (InvalidPathException e) {
            throw new UsageException(Text.printable(name) + " is not a valid directory name" + Text.localeHint(name));
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }
}
