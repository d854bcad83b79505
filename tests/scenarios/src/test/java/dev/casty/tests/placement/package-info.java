/** Tests where a cluster places shards and founders: by load, by zone, and on nodes with journals. */
@NullMarked
package dev.casty.tests.placement;

import org.jspecify.annotations.NullMarked;
