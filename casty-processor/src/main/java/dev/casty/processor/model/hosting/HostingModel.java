package dev.casty.processor.model.hosting;

import dev.casty.processor.model.declaration.Origin;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The annotations of an actor class that say where it runs and what it listens to.
 *
 * @param role the value of {@code @Actor}'s {@code role}
 * @param pool null unless the class has {@code @Pool}
 */
public record HostingModel(
        String role, Origin roleOrigin, @Nullable PoolModel pool, List<SubscriptionModel> subscriptions) {
    public static final String MAIN_ROLE = "main";

    /** Whether the class needs another role than that of a node which declares none. */
    public boolean hasRole() {
        return !role.equals(MAIN_ROLE);
    }
}
