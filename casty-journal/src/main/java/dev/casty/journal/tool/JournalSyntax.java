package dev.casty.journal.tool;

import static dev.casty.journal.tool.syntax.Specs.flag;

import dev.casty.journal.tool.live.LiveSyntax;
import dev.casty.journal.tool.syntax.Specs;
import dev.casty.runtime.durable.inspection.CastyVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The operands, options and help texts of the tool's commands. */
final class JournalSyntax {
    private static final String LOCATION = "The journal's directory, or the URL of its database.";

    /** Descriptions by label. A label that ends in dots stands for one or more operands. */
    private static final Map<String, String> OPERANDS = Map.ofEntries(
            Map.entry("DIR", LOCATION),
            Map.entry("DIR...", LOCATION + " For a replicated actor, the journals of all nodes."),
            Map.entry("PATH", "The actor's path, as `list` shows it."),
            Map.entry("FILE", "The file with the actor's state."),
            Map.entry("ID", "The message's id, as `dead-letters` shows it."),
            Map.entry("URL", "The URL of the database."));

    private final CommandSpec root =
            Specs.command("casty-journal", "Inspects and edits the journal of durable actors.");

    private JournalSyntax() {}

    static CommandSpec spec() {
        var syntax = new JournalSyntax();
        syntax.addReports();
        syntax.addEdits();
        syntax.addTransfers();
        syntax.addTableCommands();
        syntax.root.addSubcommand("live", LiveSyntax.spec());
        syntax.addHelp();
        return syntax.root;
    }

    private void addReports() {
        add("list", "Lists the actors that have a state.", "DIR");
        add("show", "Prints the state of one actor.", "DIR", "PATH")
                .addOption(flag("--entries", "Also prints its journal entries."))
                .addOption(flag("--full", "Doesn't truncate long values."));
        add("verify", "Checks every record, or the files of a backup. Exits with status 1 if any is damaged.", "DIR");
        add("explain", "Describes the damage, the evidence and the remedies.", "DIR");
        add("dead-letters", "Lists the deliveries that have used up their attempts.", "DIR");
        add("export", "Writes the state of one actor to a new file, as editable text.", "DIR", "PATH", "FILE");
    }

    private void addEdits() {
        add("import", "Sets the state of an actor from an exported file.", "DIR", "FILE")
                .addOption(flag("--yes", "Replaces an existing state."));
        onAllNodes(add("delete", "Deletes the state of one actor.", "DIR...", "PATH"))
                .addOption(flag("--yes", "Confirms the deletion."))
                .addOption(flag(
                        "--purge",
                        "Also deletes its pending deliveries, dead letters, deduplication marks and request ids."));
        onAllNodes(add("resend", "Resends a dead letter when the system next runs.", "DIR...", "PATH", "ID"));
        onAllNodes(add("drop", "Discards a dead letter.", "DIR...", "PATH", "ID"))
                .addOption(flag("--yes", "Confirms that the message is discarded."));
    }

    private void addTransfers() {
        var copy = add("copy", "Copies all actors into an empty journal.");
        Specs.operand(copy, "FROM...", "One journal, or the journals of all nodes of a cluster.");
        repeatable(Specs.operand(copy, "TO", "A journal without actors. Each is a directory or a database URL."))
                .addOption(flag("--dry-run", "Only reports what would be copied."))
                .addOption(flag("--yes", "Also copies states that may be stale, or that would lose request ids."))
                .addOption(flag("--cluster", "Converts a standalone system's actors for a cluster on one database."))
                .addOption(flag("--alone", "Converts a cluster's actors for a standalone system."));

        var restore = add("restore", "Restores a backup from `live backup` into empty directories.");
        Specs.operand(restore, "BACKUP", "The directory that the backup has created.");
        repeatable(Specs.operand(restore, "DIR...", "An empty directory for each journal in the backup."));

        var rescue = add("rescue", "Creates a new cluster after a majority of founders or replicas is lost for good.");
        Specs.operand(rescue, "FOUNDERS", "All founders of the cluster, as in node-1:7100,node-2:7100.");
        repeatable(Specs.operand(rescue, "DIR...", "The directories of the journals that are left."))
                .addOption(flag("--yes", "Performs the rescue. The default is a dry run."));
    }

    private void addTableCommands() {
        var rename = add("rename-cluster", "Assigns a cluster's tables, or a copy of them, to another id.", "URL");
        Specs.operand(rename, "FROM", "The cluster id that the tables record.");
        Specs.operand(rename, "TO", "The new cluster id.");

        add("upgrade-tables", "Upgrades the tables to version 4. The URL's user must own them.", "URL")
                .addOption(flag("--yes", "Confirms the upgrade, which can't be undone."))
                .addOption(flag("--version-4", "Changes nothing, because every upgrade leads to version 4."));
    }

    private void addHelp() {
        add("help", "Shows this help, or the operands and options of a command.")
                .helpCommand(true)
                .addPositional(PositionalParamSpec.builder()
                        .arity("0..1")
                        .type(String.class)
                        .paramLabel("COMMAND")
                        .build());
        root.versionProvider(() -> new String[] {"casty-journal " + version() + CastyVersion.COMMIT})
                .addOption(flag("--version", "Shows the version.").toBuilder()
                        .versionHelp(true)
                        .build())
                .usageMessage()
                .footer(
                        "",
                        "A journal is the directory passed to FileJournal.at(...), or a URL such as"
                                + " postgresql://user@host/shop.",
                        "The database's password is read from PGPASSWORD or ~/.pgpass.",
                        "Stop the system before import, delete, resend, drop, rescue or rename-cluster, and before"
                                + " copying its directory.",
                        "The other commands take no lock, so they are safe while it runs.",
                        "Exit status: 0 success; 1 the journal is damaged; 2 the command failed.");
    }

    private CommandSpec add(String name, String description, String... operands) {
        var spec = Specs.command(name, description);
        spec.parser().overwrittenOptionsAllowed(true);
        for (var each : operands) {
            Specs.operand(spec, each, Objects.requireNonNull(OPERANDS.get(each)));
        }
        root.addSubcommand(name, spec);
        return spec;
    }

    private static CommandSpec onAllNodes(CommandSpec spec) {
        return repeatable(spec).addOption(flag("--all-nodes", "Confirms that the cluster has no other journals."));
    }

    /**
     * Accepts more operands than the command declares. picocli can repeat only the last operand, so {@link
     * CommandFactory} assigns them.
     */
    private static CommandSpec repeatable(CommandSpec spec) {
        return spec.addPositional(PositionalParamSpec.builder()
                .index(spec.positionalParameters().size() + "..*")
                .arity("0..1")
                .type(String[].class)
                .hidden(true)
                .build());
    }

    private static String version() throws IOException {
        try (var in = Objects.requireNonNull(JournalSyntax.class.getResourceAsStream("version.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        }
    }
}
