package dev.casty.processor.evolution;

import dev.casty.processor.model.Defaults;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.ViewModel;
import dev.casty.processor.model.type.TypeShape.Constant;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.Schema;
import dev.casty.processor.schema.Verb;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Warns about changes that leave stored data readable, but silently change what an actor does with it. The schema file
 * records the code of a view and the version of the defaults:
 *
 * <pre>
 * shop.Account:view runs v1-0c5e7a31: 5f0c21aa
 * shop.Account:defaults version 2
 * </pre>
 *
 * <p>The lines reuse verbs, so that processors that predate them can still read the file. An update never replaces one:
 * the warning stays until the change is undone or declared, or its line is deleted.
 */
public record UnnoticedChangeRule(Evolution evolution) {
    public Optional<Violation> changedView() {
        return viewLine()
                .filter(each -> !recorded(each).contains(each))
                .flatMap(each -> recorded(each).stream().findFirst())
                .map(this::changedView);
    }

    /** Returns the lines that an update adds. */
    public List<Fact> newLines() {
        var defaultsLine = Optional.of(
                        new Fact(defaultsSubject(evolution.subject()), Verb.VERSION, "", String.valueOf(version())))
                .filter(any ->
                        version() > Defaults.ORIGINAL && evolution.actor().durability() instanceof Durable);
        return Stream.concat(unrecordedView().stream(), defaultsLine.stream()).toList();
    }

    /** Returns the line for a view whose current version the file doesn't list. */
    public Optional<Fact> unrecordedView() {
        return viewLine().filter(each -> recorded(each).isEmpty());
    }

    private Optional<Fact> viewLine() {
        return evolution.actor().views().stream()
                .filter(each -> !each.checksum().isEmpty())
                .findFirst()
                .map(each -> new Fact(evolution.subject() + ":view", Verb.RUNS, revision(each), each.checksum()));
    }

    /** Names everything that makes Casty compute the rows again when it changes. */
    private String revision(ViewModel view) {
        var shape = Stream.concat(
                        Stream.of(String.valueOf(evolution.actor().stateVersion())),
                        view.columns().stream().map(each -> each.stableName() + " " + kind(each)))
                .sorted()
                .toList();
        return "v" + view.version() + "-" + HexFormat.of().toHexDigits(shape.hashCode());
    }

    private static Object kind(ViewModel.Column column) {
        var constants = column.constants();
        return constants == null
                ? column.type().box()
                : constants.stream().map(Constant::stableName).toList();
    }

    private List<Fact> recorded(Fact line) {
        return evolution.recorded().part(line.subject(), line.verb(), line.name());
    }

    private Violation changedView(Fact line) {
        int next = evolution.actor().views().getFirst().version() + 1;
        return Violation.of(
                        Code.CHANGED_VIEW,
                        evolution.origin(),
                        "the @View method of " + evolution.label() + " has changed, but its version has not")
                .because(
                        "actors that don't change would keep the rows that the old code computed",
                        evolution.quoted(line))
                .help(
                        "if it now returns other rows, write @View(version = " + next + ");",
                        "if not, delete that line, and compile once with -Acasty.schema.update=true");
    }

    /** Returns a warning if the file records newer defaults, which may also explain an incompatibility. */
    public Optional<Violation> olderDefaults() {
        return recordedDefaults(evolution.recorded(), evolution.subject())
                .filter(each -> Integer.parseInt(each.type()) > version())
                .map(line -> Violation.of(
                                Code.OLDER_DEFAULTS,
                                evolution.origin(),
                                evolution.label() + " was written for version " + line.type()
                                        + " of the defaults, but is compiled with version " + version())
                        .because(
                                version() == Defaults.ORIGINAL
                                        ? "its deliveries could be given up, and a refusal could keep the handler's"
                                                + " changes"
                                        : "a retry could change another actor twice, and a saga could end half done",
                                evolution.quoted(line))
                        .help(
                                waysToSelect(line.type()),
                                "or, if you have lowered the version deliberately, delete the line"));
    }

    /** Returns an error if {@code methods = true} would take a stored actor from version 1 of the defaults to another. */
    public Optional<Violation> convertedDefaults() {
        var stored = evolution.recorded().of(evolution.subject()).stream()
                .filter(each -> each.verb() == Verb.KEEPS || each.verb() == Verb.SAVES)
                .findFirst();
        return stored.filter(any -> evolution.actor().defaults().source() == Defaults.Source.METHODS
                        && recordedDefaults(evolution.recorded(), evolution.subject())
                                .isEmpty())
                .map(any -> Violation.of(
                                Code.CONVERTED_DEFAULTS,
                                evolution.origin(),
                                evolution.label() + " ran with version 1 of the defaults; declare defaults = 1 or"
                                        + " defaults = " + version())
                        .because(
                                "methods = true selects version " + version() + ", in which ctx.refuse rolls a handler"
                                        + " back, and a failing delivery is never given up",
                                evolution.file() + " lists its state, and no later version of the defaults")
                        .help(
                                "to keep its behavior, add defaults = 1 to @Actor;",
                                "to change it, read docs/reference/upgrading.md, and add defaults = " + version()));
    }

    /** The option has no effect on a class that declares its version. */
    private String waysToSelect(String version) {
        var declaration = "declare defaults = " + version + " in "
                + (evolution.actor().steps().isEmpty() ? "@Actor;" : "@Saga;");
        return evolution.actor().defaults().source() == Defaults.Source.ANNOTATION
                ? declaration
                : "pass -Acasty.defaults=" + version + " to the compiler, or " + declaration;
    }

    private int version() {
        return evolution.actor().defaults().version();
    }

    /** Returns the line with an actor's newest version of the defaults. Version 1 has no line. */
    private static Optional<Fact> recordedDefaults(Schema recorded, String actor) {
        return recorded.parts(defaultsSubject(actor), Verb.VERSION).stream()
                .max(Comparator.comparingInt(each -> Integer.parseInt(each.type())));
    }

    private static String defaultsSubject(String actor) {
        return actor + ":defaults";
    }
}
