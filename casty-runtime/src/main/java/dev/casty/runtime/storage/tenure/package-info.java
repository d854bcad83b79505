/** The agreement between durable actors and a journal that several processes take turns at during a deployment. */
@NullMarked
package dev.casty.runtime.storage.tenure;

import org.jspecify.annotations.NullMarked;
