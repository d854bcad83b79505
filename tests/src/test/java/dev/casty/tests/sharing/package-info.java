/** Tests of collections in durable fields that other code refers to as well. */
@NullMarked
package dev.casty.tests.sharing;

import org.jspecify.annotations.NullMarked;
