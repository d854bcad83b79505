package dev.casty.tests.guarantees.actors;

import java.util.Map;

/**
 * The refs that the commands of a request need. Each resulting message passes them on, so actors use a mix of current
 * refs, refs to stopped activations, and refs that were read from storage. A message from the outbox has only
 * keyed workers, and no gateway.
 */
record Peers(Map<String, WorkerRef> workers, GatewayRef gateway) {}
