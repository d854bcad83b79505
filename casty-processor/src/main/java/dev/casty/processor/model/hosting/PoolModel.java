package dev.casty.processor.model.hosting;

import dev.casty.processor.model.declaration.GeneratedName;
import dev.casty.processor.model.declaration.Origin;

/**
 * The values of a {@code @Pool} annotation, with its defaults.
 *
 * @param type the generated class through which callers use the pool
 */
public record PoolModel(String name, int size, int queue, GeneratedName type, Origin origin) {}
