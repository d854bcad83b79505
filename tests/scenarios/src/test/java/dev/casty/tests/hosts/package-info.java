/** Casty in hosts that reload the application, select another Netty, or have no class files. */
@NullMarked
package dev.casty.tests.hosts;

import org.jspecify.annotations.NullMarked;
