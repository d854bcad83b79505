/**
 * Converts a running service from message records to methods, and back. Its sources are in the resources under
 * {@code conversion}.
 */
@NullMarked
package dev.casty.tests.rollout.conversion;

import org.jspecify.annotations.NullMarked;
