/** The actuator endpoints, the content of the health indicators, and their membership in the probe groups. */
@NullMarked
package dev.casty.spring.actuator;

import org.jspecify.annotations.NullMarked;
