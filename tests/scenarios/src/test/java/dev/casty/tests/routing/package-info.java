/** Tests of how messages reach keyed durable actors while shards move. */
package dev.casty.tests.routing;
