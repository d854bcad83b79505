/** Rules for durable state: persisted fields and behaviors, custom state methods, migrations and stable names. */
@NullMarked
package dev.casty.processor.validate.state;

import org.jspecify.annotations.NullMarked;
