/** Tests that erased and expired values leave every kind of storage. */
@NullMarked
package dev.casty.tests.erasure;

import org.jspecify.annotations.NullMarked;
