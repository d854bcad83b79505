/**
 * The interfaces and values through which the parts of an actor reach the system around them, and through which a
 * cluster node hosts the local runtime. The cluster implements {@code SystemHost}, and the runtime implements {@code
 * HostedSystem} and {@code HostedActor}. The PostgreSQL outbox uses {@code HealthChecks}.
 */
@NullMarked
package dev.casty.runtime.actor.host;

import org.jspecify.annotations.NullMarked;
