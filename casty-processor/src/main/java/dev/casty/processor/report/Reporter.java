package dev.casty.processor.report;

import dev.casty.processor.model.declaration.Origin;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javax.annotation.processing.Messager;
import javax.tools.Diagnostic.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Prints violations as compiler diagnostics. It drops duplicates, which occur when several actors inherit the same
 * invalid handler.
 */
public final class Reporter {
    private final Messager messager;
    private final Set<Printed> printed = new HashSet<>();

    private UnaryOperator<Origin> placement = UnaryOperator.identity();

    /** Prints the errors that are being held back. */
    private final List<Runnable> held = new ArrayList<>();

    /** Null unless errors are being held back. */
    private @Nullable Function<Origin, Supplier<Origin>> bookmarks;

    public Reporter(Messager messager) {
        this.messager = messager;
    }

    /** Sets the function that chooses the position of each later error and warning. */
    public void placeWith(UnaryOperator<Origin> placement) {
        this.placement = placement;
    }

    /** Holds back the following errors. The function keeps a position until they are printed. */
    public void holdErrors(Function<Origin, Supplier<Origin>> bookmarks) {
        this.bookmarks = bookmarks;
    }

    public void releaseErrors() {
        bookmarks = null;
        held.forEach(Runnable::run);
        held.clear();
    }

    public boolean hasHeldErrors() {
        return !held.isEmpty();
    }

    /** Prints each violation as an error. */
    public void print(Collection<Violation> violations) {
        print(Kind.ERROR, violations);
    }

    /** Prints each violation as a warning. */
    public void warn(Collection<Violation> violations) {
        print(Kind.WARNING, violations);
    }

    private void print(Kind kind, Collection<Violation> violations) {
        violations.stream()
                .filter(each -> printed.add(new Printed(placement.apply(each.origin()), each.code(), each.summary())))
                .forEach(each -> print(kind, KotlinAdvice.apply(each)));
    }

    private void print(Kind kind, Violation violation) {
        var origin = placement.apply(violation.origin());
        if (bookmarks != null && kind == Kind.ERROR) {
            var bookmark = bookmarks.apply(origin);
            held.add(() -> print(kind, violation, bookmark.get()));
        } else {
            print(kind, violation, origin);
        }
    }

    private void print(Kind kind, Violation violation, Origin origin) {
        messager.printMessage(
                kind, DiagnosticFormatter.of(violation), origin.element(), origin.annotation(), origin.value());
    }

    /** Prints a violation as a note. It gets no position, because tools would show it as a problem there. */
    public void note(Violation violation) {
        if (printed.add(new Printed(violation.origin(), violation.code(), violation.summary()))) {
            messager.printMessage(Kind.NOTE, DiagnosticFormatter.of(violation));
        }
    }

    private record Printed(Origin origin, Code code, String fact) {}
}
