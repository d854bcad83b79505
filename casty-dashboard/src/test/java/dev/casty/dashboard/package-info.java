/** Tests of the dashboard through HTTP and in a browser. */
@NullMarked
package dev.casty.dashboard;

import org.jspecify.annotations.NullMarked;
