/**
 * The contract between the runtime and the journals that store view rows and logged events. Both are written in the same
 * commit as the entry that causes them, as its {@link dev.casty.runtime.readmodel.Attachments}.
 */
@NullMarked
package dev.casty.runtime.readmodel;

import org.jspecify.annotations.NullMarked;
