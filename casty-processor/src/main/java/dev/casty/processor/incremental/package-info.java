/**
 * Makes an incremental build generate what a clean one would. Gradle and Eclipse process an actor again only if a class
 * that it names has changed, but its generated code also depends on the classes behind those.
 */
@NullMarked
package dev.casty.processor.incremental;

import org.jspecify.annotations.NullMarked;
