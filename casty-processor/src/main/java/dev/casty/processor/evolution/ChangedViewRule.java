package dev.casty.processor.evolution;

import dev.casty.processor.model.ViewModel;
import dev.casty.processor.model.type.TypeShape.Constant;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.Verb;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Warns about a view whose code has changed while its version has not, which would leave stale rows. The schema file
 * records a checksum of the code:
 *
 * <pre>
 * shop.Account:view runs v1-0c5e7a31: 5f0c21aa
 * </pre>
 *
 * <p>An update never replaces the line: the warning stays until the change is undone or declared, or the line is deleted.
 */
public record ChangedViewRule(Evolution evolution) {
    public Optional<Violation> changedView() {
        return viewLine()
                .filter(each -> !recorded(each).contains(each))
                .flatMap(each -> recorded(each).stream().findFirst())
                .map(this::changedView);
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
}
