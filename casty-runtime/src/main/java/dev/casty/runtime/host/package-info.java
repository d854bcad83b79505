/**
 * The interfaces between the local runtime and the cluster node that hosts it. The cluster implements
 * {@link dev.casty.runtime.host.SystemHost}, and the runtime implements {@link dev.casty.runtime.host.HostedSystem} and
 * {@link dev.casty.runtime.host.HostedActor}. The PostgreSQL outbox uses {@link dev.casty.runtime.host.HealthChecks}.
 */
@NullMarked
package dev.casty.runtime.host;

import org.jspecify.annotations.NullMarked;
