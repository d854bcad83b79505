/** Closes a context in Spring's test context cache when another context needs its journal or port. */
@NullMarked
package dev.casty.spring.testcontext;

import org.jspecify.annotations.NullMarked;
