package dev.casty.postgres.journal.query;

/**
 * A read for one actor, which can share a round trip with others, or with a commit.
 *
 * @param <T> the result type
 */
public abstract sealed class ActorQuery<T> extends Query<T> permits StateQuery, RequestQuery {
    private final String key;

    ActorQuery(String key, Context context) {
        super(context);
        this.key = key;
    }

    public String key() {
        return key;
    }
}
