/** The actors and actor types behind fakes and probes. */
@NullMarked
package dev.casty.testkit.stub;

import org.jspecify.annotations.NullMarked;
