package dev.casty.journal.tool.live;

import static dev.casty.journal.tool.syntax.Specs.command;
import static dev.casty.journal.tool.syntax.Specs.flag;
import static dev.casty.journal.tool.syntax.Specs.operand;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The operands, options and help texts of the {@code live} commands. */
public final class LiveSyntax {
    static final int DEFAULT_LIMIT = 50;

    private static final String PATH = "The actor's path, as `search` shows it.";

    private static final String TYPE = "The class, such as Cart.";

    private LiveSyntax() {}

    public static CommandSpec spec() {
        var live = command("live", "Inspects, repairs and backs up a running system through its dashboard.");
        live.usageMessage()
                .footer(
                        "",
                        "CASTY_TOKEN is the operator's token. CASTY_AUTHORIZATION is the Authorization header, if the"
                                + " application needs one.",
                        "Exit status: 0 if done; 2 if the command failed, was not confirmed, or has an incomplete"
                                + " result.");
        limited(filtered(add(live, "effects", "Lists pending, failing and dead-lettered effects.")));
        limited(operand(add(live, "search", "Finds actors with a stored state."), "TEXT", "Part of the path."));
        operand(add(live, "state", "Shows an actor's stored state and history, without activating it."), "PATH", PATH);
        add(live, "nodes", "Shows each node's version, uptime, lease and problems.");
        confirmed(filtered(add(live, "retry", "Retries failing effects now.")));
        confirmed(filtered(add(live, "resend", "Resends dead letters.")));
        confirmed(filtered(add(live, "drop", "Drops messages permanently. Requires --status or --id.")));
        confirmed(filtered(add(live, "fire", "Fires reminders now.")));
        confirmed(filtered(add(live, "cancel", "Cancels reminders.")));
        onActor(add(live, "restart", "Restarts an actor."));
        onActor(add(live, "passivate", "Removes an actor from memory."));
        onActor(add(live, "erase", "Rewrites an actor's storage to its current fields."));
        confirmed(add(live, "scrub", "Removes superseded entries from all file journals."));
        operand(
                add(live, "backup", "Backs up the file journals of all nodes, as one consistent cut."),
                "DIRECTORY",
                "An existing directory on the node that serves URL, as an absolute path. It gets a new subdirectory.");
        operand(
                add(live, "check-migration", "Counts a class's states by version, and tries their migration."),
                "TYPE",
                TYPE);
        confirmed(operand(add(live, "migrate", "Migrates the outdated states of a class."), "TYPE", TYPE));
        add(live, "projections", "Shows the progress of each projection.");
        confirmed(operand(add(live, "rebuild", "Rebuilds a projection from the log."), "PROJECTION", "Its name."));
        add(live, "sagas", "Counts the sagas at each step, and lists those that wait for an operator.");
        onActor(add(live, "resume-saga", "Retries a saga's current step."));
        onActor(add(live, "cancel-saga", "Undoes a saga when its current step has ended."));
        onActor(add(
                live,
                "abort-saga",
                "Gives up a saga's current step and undoes the saga, unless it is past its point of no return."));
        decision(add(live, "retry-step", "Runs a saga's step or undo method again."));
        decision(add(live, "skip-step", "Continues a stuck saga. You complete its step or undo method by hand."));
        decision(add(live, "undo-saga", "Undoes a stuck saga. You reverse the steps without an undo method by hand."));
        add(live, "repairs", "Lists the recent repairs that were requested on this node.");
        confirmed(operand(add(live, "stop", "Stops a running repair."), "JOB", "Its id, as `repairs` shows it.")
                .addOption(condition("--node", "ADDRESS", "The node that runs it, if it is another one.")));
        return live;
    }

    private static CommandSpec add(CommandSpec parent, String name, String description) {
        var spec = operand(command(name, description), "URL", "The dashboard's address.");
        parent.addSubcommand(name, spec.addOption(flag("--insecure", "Allows credentials over plain HTTP.")));
        return spec;
    }

    private static CommandSpec filtered(CommandSpec spec) {
        return spec.addOption(condition("--status", "STATUS", "pending, failing or dead-letter."))
                .addOption(condition("--kind", "KIND", "delivery, event, call, reply, stashed, reminder or cleanup."))
                .addOption(condition("--actor", "PATH", "The sender, or the owner of a reminder."))
                .addOption(condition("--type", "CLASS", "That actor's class, such as Cart."))
                .addOption(condition("--node", "ADDRESS", "The node that owns that actor."))
                .addOption(condition("--id", "ID", "The effect's id."))
                .addOption(condition("--receiver", "PATH", "The receiver."))
                .addOption(condition("--message", "CLASS", "The message's class, such as Till.Charge."))
                .addOption(condition("--text", "TEXT", "Part of a path, class name, id or error."));
    }

    private static void limited(CommandSpec spec) {
        spec.addOption(OptionSpec.builder("--limit")
                .type(int.class)
                .paramLabel("N")
                .description("The maximum number of results; " + DEFAULT_LIMIT + " by default.")
                .build());
    }

    private static void onActor(CommandSpec spec) {
        confirmed(operand(spec, "ACTOR", PATH));
    }

    private static void decision(CommandSpec spec) {
        confirmed(operand(operand(spec, "ACTOR", PATH), "STEP", "Its current step, as `sagas` shows it."));
    }

    private static void confirmed(CommandSpec spec) {
        spec.addOption(flag("--yes", "Confirms the repair. Without it, the command only shows what matches."));
    }

    private static OptionSpec condition(String name, String label, String description) {
        return OptionSpec.builder(name)
                .type(String.class)
                .paramLabel(label)
                .description(description)
                .build();
    }
}
