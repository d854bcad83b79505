package dev.casty.processor.validate.state;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.KeyModel;
import dev.casty.processor.model.ViewModel;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that an actor has at most one {@code @View} method, and that its row can be stored and queried. */
public final class ViewRule implements Rule<ActorModel> {
    /** A filter with one of these names would overload or override a method of the query. */
    private static final Set<String> RESERVED = Set.of("page", "equals", "wait", "actorName");

    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.views().stream()
                .flatMap(view -> Stream.concat(
                        method(actor, view).stream(),
                        view.columns().stream().flatMap(column -> column(actor, column).stream())));
    }

    private static Optional<Violation> method(ActorModel actor, ViewModel view) {
        var method = view.method();
        var label = actor.label();
        if (!(actor.key() instanceof KeyModel.Keyed keyed && keyed.isDurable())) {
            return invalid(
                    view, label + " is not both durable and keyed", "annotate " + label + " with @Durable and @Keyed");
        } else if (view != actor.views().getFirst()) {
            return invalid(
                    view,
                    label + " already has the view "
                            + actor.views().getFirst().method().name(),
                    "put all columns into one row");
        } else if (!method.callable() || !method.parameters().isEmpty()) {
            return invalid(
                    view,
                    "it is private, static or generic, or has parameters",
                    "declare it like Row " + method.name() + "()");
        } else if (view.row() == null || view.rowVisibility() == Visibility.PRIVATE) {
            return invalid(
                    view,
                    "it returns " + actor.formatter().label(method.returnType()),
                    "return a record that has components and is neither private nor generic, or an Optional of one");
        }
        return unknownStateVersion(actor, view);
    }

    /** A version that doesn't exist yet would exempt a migration before it is written. */
    private static Optional<Violation> unknownStateVersion(ActorModel actor, ViewModel view) {
        int current = actor.stateVersion();
        return view.unaffectedBy().stream()
                .filter(each -> each < 2 || each > current)
                .findFirst()
                .flatMap(each -> invalid(
                        view,
                        "unaffectedBy has " + each + ", but no migration leads to that state version",
                        "list only versions above 1, up to the class's @StateVersion"));
    }

    private static Optional<Violation> invalid(ViewModel view, String reason, String help) {
        return Optional.of(Violation.of(
                        Code.INVALID_VIEW,
                        view.method().origin(),
                        view.method().name() + " cannot be a view: " + reason)
                .help(help));
    }

    private static Optional<Violation> column(ActorModel actor, ViewModel.Column column) {
        if (!column.isSupported()) {
            return invalid(
                    column,
                    "its type is " + actor.formatter().label(column.type()),
                    "use String, boolean, int, long, double, BigDecimal, Instant, LocalDate, UUID or an enum");
        } else if (column.isSensitive()) {
            return invalid(
                    column,
                    "it is @Sensitive, and everyone who can read the database could see it",
                    "remove it from the row, or store a hash of it");
        } else if (RESERVED.contains(column.name())) {
            return invalid(column, "its name is reserved", "rename it");
        }
        return Optional.empty();
    }

    private static Optional<Violation> invalid(ViewModel.Column column, String reason, String help) {
        return Optional.of(Violation.of(
                        Code.INVALID_COLUMN,
                        column.origin(),
                        column.name() + " cannot be a column of a view: " + reason)
                .help(help));
    }
}
