package dev.casty.runtime.actor.event;

import dev.casty.runtime.actor.telemetry.Descriptions;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Warns, once for each handler, that a refusal has discarded a change which the code may expect to stay, such as a count of failed
 * logins. That is no {@link Hazard}, because correct programs rely on rollbacks too. Thread-safe.
 */
public final class RollbackLog {
    private final Set<Handler> logged = ConcurrentHashMap.newKeySet();
    private final SystemEventLog log;

    private record Handler(Class<?> owner, Class<?> message) {}

    RollbackLog(SystemEventLog log) {
        this.log = log;
    }

    /**
     * Reports a handler's rollback.
     *
     * @param owner the class of the actor, or of its current behavior
     * @param changed names what was discarded, such as "the field failedLogins" or "a reminder", and contains no values
     */
    public void discarded(String path, Class<?> owner, Object message, Collection<String> changed) {
        if (logged.add(new Handler(owner, message.getClass()))) {
            log.warn(SystemEventLog.oneLine(path) + " has rolled back a change, because its handler of "
                    + Descriptions.name(message) + " has refused or returned a failed stage. That affects "
                    + String.join(" and ", changed)
                    + ". To keep the change, return a result instead; a saga can"
                    + " then refuse in its next step. To avoid this warning, refuse before the change, or throw a"
                    + " declared refusal. This is logged once for each handler");
        }
    }
}
