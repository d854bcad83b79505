package m;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.List;

/** Its operations, arguments and types are named like the things that generated code uses. */
@Actor(methods = true)
@Durable
@Keyed("names")
final class Names {
    record Note(String text) {}

    record Status(int code) {}

    Names(String id) {}

    @On
    String tell(Note note) {
        return "operation " + note.text();
    }

    @On(Note.class)
    String noted(Note note) {
        return "message " + note.text();
    }

    @On
    String nameOf(String id) {
        return id;
    }

    @On
    String find(String key, Duration timeout, String transaction, String message, String body) {
        return key + timeout.toSeconds() + transaction + message + body;
    }

    @On
    Status status() {
        return new Status(200);
    }

    @On
    Async async(Timed timed, OneWay oneWay) {
        return new Async(timed.value() + oneWay.value());
    }

    @On
    String string(String string, List<String> list) {
        return string + list;
    }

    @On
    int list(List<Integer> m, int[] java) {
        return m.size() + java.length;
    }

    @On
    void namesOp() {}

    @On
    void names(Note note) {}

    @On
    void operation() {}

    @On
    void stableName() {}

    @On
    void override() {}

    @On
    String path(String separator) {
        return separator;
    }

    @On
    String größe$(String ärger$) {
        return ärger$;
    }

    /** @deprecated because callers must get a warning too */
    @On
    @Deprecated(since = "2")
    void old() {}
}
