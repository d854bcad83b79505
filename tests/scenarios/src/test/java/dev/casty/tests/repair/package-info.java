/** Tests of listing and repairing effects in a running system, on every kind of storage. */
@NullMarked
package dev.casty.tests.repair;

import org.jspecify.annotations.NullMarked;
