package shop;

import java.util.List;

/** The base class of the shop's exceptions. */
abstract sealed class ShopException extends Exception {
    private static final long serialVersionUID = 1;

    /** In the unit of the shop. */
    protected final int left;

    ShopException(String message, int left) {
        super(message);
        this.left = left;
    }

    /** Takes a field of its superclass, too. */
    static final class OutOfStock extends ShopException {
        private static final long serialVersionUID = 1;

        private final String article;

        OutOfStock(String article, int left) {
            super("only " + left + " of " + article, left);
            this.article = article;
        }

        String getArticle() {
            return article;
        }
    }

    /** Its field is not accessible. */
    static final class Closed extends ShopException {
        private static final long serialVersionUID = 1;

        private final long since;

        Closed(long since) {
            super("closed", 0);
            this.since = since;
        }

        boolean isLong() {
            return since > 1;
        }
    }

    /** A thread is not serializable. */
    static final class Busy extends ShopException {
        private static final long serialVersionUID = 1;

        final transient List<Thread> with;

        Busy(int left, List<Thread> with) {
            super("busy", left);
            this.with = with;
        }
    }
}
