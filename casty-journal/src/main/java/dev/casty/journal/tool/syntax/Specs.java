package dev.casty.journal.tool.syntax;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Creates the parts of a command's syntax. */
public final class Specs {
    private Specs() {}

    /** Creates a command with a {@code --help} option. */
    public static CommandSpec command(String name, String description) {
        var spec = CommandSpec.create().name(name);
        spec.usageMessage().description(description).width(120).sortOptions(false);
        return spec.addOption(
                flag("--help", "Shows this help.").toBuilder().usageHelp(true).build());
    }

    /** Appends a required operand, and returns the command. */
    public static CommandSpec operand(CommandSpec spec, String label, String description) {
        return spec.addPositional(PositionalParamSpec.builder()
                .index(String.valueOf(spec.positionalParameters().size()))
                .arity("1")
                .required(true)
                .type(String.class)
                .paramLabel(label)
                .description(description)
                .build());
    }

    /** Creates an option that takes no value. */
    public static OptionSpec flag(String name, String description) {
        return OptionSpec.builder(name)
                .type(boolean.class)
                .arity("0")
                .description(description)
                .build();
    }
}
