/** The result of {@linkplain dev.casty.inspect.Operations#backUp backing up} a running system. */
@NullMarked
package dev.casty.backup;

import org.jspecify.annotations.NullMarked;
