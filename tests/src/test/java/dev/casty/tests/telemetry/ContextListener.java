package dev.casty.tests.telemetry;

import dev.casty.telemetry.MessageInfo;
import dev.casty.telemetry.MessageListener;
import java.util.Map;

/** A listener that binds a string to the handler's thread: the sender's string followed by the message's name. */
final class ContextListener implements MessageListener {
    private final ThreadLocal<String> current = ThreadLocal.withInitial(() -> "");

    /** Returns the string bound to the current thread. */
    String bound() {
        return current.get();
    }

    void bind(String text) {
        current.set(text);
    }

    @Override
    public Object sent(MessageInfo message) {
        return current.get();
    }

    @Override
    public Map<String, String> write(Object context) {
        return Map.of("trail", (String) context);
    }

    @Override
    public Object read(Map<String, String> texts) {
        return texts.get("trail");
    }

    @Override
    public Object begun(MessageInfo message, Object context) {
        var before = current.get();
        current.set(context + ">" + message.name());
        return before;
    }

    @Override
    public void ended(MessageInfo message, Object running, Throwable failure) {
        current.set((String) running);
    }
}
