/** Binary codecs for the basic values, membership messages and failures that nodes exchange. All input is checked. */
@NullMarked
package dev.casty.cluster.wire;

import org.jspecify.annotations.NullMarked;
