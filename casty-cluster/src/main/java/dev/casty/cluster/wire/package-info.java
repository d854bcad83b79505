/**
 * Binary codecs for the basic values, membership messages and failures that nodes exchange. Input from a peer is never
 * trusted.
 */
@NullMarked
package dev.casty.cluster.wire;

import org.jspecify.annotations.NullMarked;
