package dev.casty.spi;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The generated descriptor of a class's {@code @View}. Immutable.
 *
 * @param <A> the actor's class
 * @param <T> the row's class
 * @since 0.1.0
 */
public abstract class ViewType<A, T> {
    private final String name;
    private final int version;
    private final List<ViewColumn> columns;
    private final int fingerprint;

    /** Constructor for generated subclasses. */
    protected ViewType(String name, int version, ViewColumn... columns) {
        this.name = name;
        this.version = version;
        this.columns = List.of(columns);
        fingerprint = (version + " " + this.columns).hashCode();
    }

    /** Returns the view's name, which is the value of the class's {@code @Keyed} annotation. */
    public final String name() {
        return name;
    }

    /** Returns the columns, in the order of the row's components. */
    public final List<ViewColumn> columns() {
        return columns;
    }

    /** Returns a hash of the declared version and the columns. */
    public final int fingerprint() {
        return fingerprint;
    }

    /**
     * Returns a hash of everything that determines the rows of a class with this state version. Rows with another
     * fingerprint are rewritten.
     */
    public final int fingerprint(int stateVersion) {
        int relevant = lastAffecting(stateVersion);
        return relevant == 1 ? fingerprint : (version + " " + columns + relevant).hashCode();
    }

    /** Returns a text that is equal in two releases if they list the same actors and compute common columns alike. */
    public final String meaning(int stateVersion) {
        return version + "." + lastAffecting(stateVersion);
    }

    private int lastAffecting(int stateVersion) {
        int relevant = stateVersion;
        while (relevant > 1 && isUnaffectedBy(relevant)) {
            relevant--;
        }
        return relevant;
    }

    /** Returns whether the migration to a state version is declared to leave all rows unchanged. */
    protected boolean isUnaffectedBy(int stateVersion) {
        return false;
    }

    /** Calls the {@code @View} method, and returns null if the actor is not listed. */
    protected abstract @Nullable T rowOf(A actor) throws Exception;

    /** Returns the components of a row. */
    protected abstract @Nullable Object[] split(T row);

    /** Creates a row from its components. */
    protected abstract T join(@Nullable Object[] components);

    /**
     * Returns the stored values of an actor's row, or null if it is not listed.
     *
     * @throws IllegalArgumentException if a value can't be stored
     */
    public final @Nullable List<@Nullable Object> values(A actor) {
        var values = components(actor);
        if (values == null) {
            return null;
        }
        Arrays.setAll(values, column -> columns.get(column).store(values[column]));
        return Arrays.asList(values);
    }

    /** Returns the unchecked components of an actor's row, or null if it is not listed. */
    public final @Nullable Object @Nullable [] components(A actor) {
        T row;
        try {
            row = rowOf(actor);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("the @View method failed: " + e, e);
        }
        return row == null ? null : split(row);
    }

    /** Creates a row from stored values. */
    public final T row(List<@Nullable Object> values) {
        var components = new @Nullable Object[values.size()];
        Arrays.setAll(components, column -> columns.get(column).load(values.get(column)));
        return join(components);
    }
}
