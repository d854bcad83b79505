package dev.casty.postgres.journal.batch;

import dev.casty.journal.Claim;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/** The distinct claims of a batch, ordered by range. A range occurs twice if its token has just changed. */
final class ClaimColumns {
    private static final Comparator<Claim> ORDER =
            Comparator.comparingInt(Claim::range).thenComparingLong(Claim::token);

    private final List<Claim> claims;

    ClaimColumns(List<EntryRun> runs) {
        var distinct = new TreeSet<>(ORDER);
        for (var run : runs) {
            var claim = run.claim();
            if (claim != null) {
                distinct.add(claim);
            }
        }
        claims = List.copyOf(distinct);
    }

    boolean isEmpty() {
        return claims.isEmpty();
    }

    /** Returns the claim at a position of the arrays, which SQL counts from 1. */
    Claim at(int place) {
        return claims.get(place - 1);
    }

    /** Returns an array of ranges and an array of tokens, or nothing if there are no claims. */
    List<Object> parameters() {
        var ranges = new int[claims.size()];
        var tokens = new long[claims.size()];
        for (int i = 0; i < ranges.length; i++) {
            ranges[i] = claims.get(i).range();
            tokens[i] = claims.get(i).token();
        }
        return isEmpty() ? List.of() : List.of(ranges, tokens);
    }
}
