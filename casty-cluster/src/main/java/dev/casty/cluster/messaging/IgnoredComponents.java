package dev.casty.cluster.messaging;

import dev.casty.cluster.UnknownTypeException;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.HostedSystem;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.EffectCounters;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts and logs the messages that had a value in a component which this release doesn't know. Confined to the event loop. */
final class IgnoredComponents {
    private static final Logger LOG = LoggerFactory.getLogger(IgnoredComponents.class);
    private static final int MAX_LOGGED = 1_000;
    private static final int MAX_NAME_LENGTH = 100;

    private final Set<String> logged = new HashSet<>();

    /** Checks a message that has just been read, and throws {@link UnknownTypeException} if it must not be handled. */
    void check(Unpacker in, String message, ActorEndpoint to, HostedSystem local) {
        var ignored = in.ignoredComponent();
        if (ignored == null) {
            return;
        }
        var component = Descriptions.abbreviate(ignored, MAX_NAME_LENGTH).replaceAll("\\p{Cntrl}", "?");
        if (in.ignoresRequired()) {
            throw new UnknownTypeException(to.path() + " did not handle " + message
                    + ": its node runs a release without the required component " + component
                    + ". Retry when that node has been upgraded");
        }
        local.listeners().effectCounters().add(to.actorClass(), EffectCounters.Count.IGNORED_COMPONENTS, 1);
        if (logged.size() < MAX_LOGGED && logged.add(message + "." + component)) {
            LOG.warn(
                    "A {} had a value in the component {}, which this release doesn't know, and was handled without"
                        + " it. Mark the component @Required if that is not acceptable. Further such messages are only"
                        + " counted",
                    message,
                    component);
        }
    }
}
