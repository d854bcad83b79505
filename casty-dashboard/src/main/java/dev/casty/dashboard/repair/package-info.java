/** The HTTP API that lists effects and repairs them, on top of {@link dev.casty.inspect.Operations}. */
@NullMarked
package dev.casty.dashboard.repair;

import org.jspecify.annotations.NullMarked;
