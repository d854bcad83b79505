package dev.casty.postgres.database;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The use of a connection, which determines the checks that the {@link Connector} runs before returning it. Immutable.
 *
 * <p>A purpose requires only the privileges that its own statements need, so that a program can run without privileges
 * on the tables of features that it doesn't use.
 */
public final class Purpose {
    private final boolean needsPrimary;
    private final List<Need> needs;

    /** A privilege on a table. {@code SELECT ... FOR SHARE} needs {@link #UPDATE} too. */
    public enum Privilege {
        SELECT,
        INSERT,
        UPDATE,
        DELETE
    }

    /**
     * One privilege on one table.
     *
     * @param consequence what fails without the privilege, or null if the connection is useless without it
     */
    record Need(String table, Privilege privilege, @Nullable String consequence) {}

    private Purpose(boolean needsPrimary, List<Need> needs) {
        this.needsPrimary = needsPrimary;
        this.needs = List.copyOf(needs);
    }

    /** Returns a purpose for which a standby is refused, because it may lack recent commits. */
    public static Purpose onPrimary() {
        return new Purpose(true, List.of());
    }

    /** Returns a purpose that only reads, and for which an earlier state of the tables is acceptable. */
    public static Purpose onAnyServer() {
        return new Purpose(false, List.of());
    }

    /** Adds privileges without which a connection is refused. The table name has no prefix. */
    public Purpose requiring(String table, Privilege... privileges) {
        return with(table, null, privileges);
    }

    /**
     * Adds privileges whose absence is only logged, because not every program needs them.
     *
     * @param consequence what fails without them, as a clause
     */
    public Purpose wanting(String table, String consequence, Privilege... privileges) {
        return with(table, consequence, privileges);
    }

    private Purpose with(String table, @Nullable String consequence, Privilege[] privileges) {
        var all = new ArrayList<>(needs);
        for (var each : privileges) {
            all.add(new Need(table, each, consequence));
        }
        return new Purpose(needsPrimary, all);
    }

    boolean needsPrimary() {
        return needsPrimary;
    }

    List<Need> needs() {
        return needs;
    }
}
