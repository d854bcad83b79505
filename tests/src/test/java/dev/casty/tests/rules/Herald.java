package dev.casty.tests.rules;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Retry;
import java.util.ArrayList;
import java.util.List;

/** Emits what it is told to a {@link Listener}. */
@Actor
@Durable
@Keyed("rules_herald")
@Emits(value = Herald.News.class, to = Herald.Listener.class)
final class Herald {
    record News(String town, String text) {}

    Herald(String name) {}

    @On
    void announce(News news, HeraldContext ctx) {
        ctx.emit(news);
    }

    /** Stashes all news until it is opened, and allows its handler only one attempt. */
    @Actor
    @Durable
    @Keyed("rules_town")
    static final class Listener {
        record Open() {}

        record Show() {}

        record Delete() {}

        private final Script script;
        boolean isOpen;
        List<String> heard = new ArrayList<>();

        Listener(String town, @Provided Script script) {
            this.script = script;
        }

        @On
        @Retry(maxAttempts = 1, abortOn = IllegalStateException.class)
        void hear(News news, Herald_ListenerContext ctx) {
            if (isOpen) {
                script.attempt(news.text());
                heard.add(news.text());
            } else {
                ctx.stash();
            }
        }

        @On
        void open(Open order, Herald_ListenerContext ctx) {
            isOpen = true;
            ctx.unstashAll();
        }

        @On
        void delete(Delete order, Herald_ListenerContext ctx) {
            ctx.deleteState();
        }

        @On
        List<String> show(Show question) {
            return List.copyOf(heard);
        }
    }
}
