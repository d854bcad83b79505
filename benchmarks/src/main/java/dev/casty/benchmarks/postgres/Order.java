package dev.casty.benchmarks.postgres;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Queryable;
import java.util.HashMap;
import java.util.Map;

/** An order of five articles, one of which changes with each message. */
abstract class Order {
    record Add(int article) {}

    Map<String, Integer> articles = new HashMap<>();
    String customer = "Ada Lovelace, 12 Main Street";
    boolean paid;

    @On
    long add(Add message) {
        return articles.merge("article-" + message.article() % 5, 1, Integer::sum);
    }

    /** An order that is stored only in the journal. */
    @Actor
    @Durable
    static final class Plain extends Order {}

    /** An order that can also be queried with SQL. */
    @Actor
    @Durable
    @Queryable
    static final class Asked extends Order {}
}
