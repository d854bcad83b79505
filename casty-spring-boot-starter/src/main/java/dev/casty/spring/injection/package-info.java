/**
 * Injects beans into the constructors of actors. It also reads the index of actor types, and registers the AOT hints
 * that those constructors need.
 */
@NullMarked
package dev.casty.spring.injection;

import org.jspecify.annotations.NullMarked;
