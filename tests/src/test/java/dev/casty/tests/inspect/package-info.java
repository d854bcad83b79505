/** Tests of the inspector, which reports on a running system. */
@NullMarked
package dev.casty.tests.inspect;

import org.jspecify.annotations.NullMarked;
